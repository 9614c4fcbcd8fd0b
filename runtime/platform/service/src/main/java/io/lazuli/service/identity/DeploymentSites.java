package io.lazuli.service.identity;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Tells at which addresses the gateway serves the public web roles of deployments. Every node has this. Any thread. */
public interface DeploymentSites {

    /** One address of a web role. */
    record Site(String deployment, String project, String url) {}

    /** The first site of a deployment is its default address. Deployments that are being removed have none. */
    CompletionStage<List<Site>> all();
}
