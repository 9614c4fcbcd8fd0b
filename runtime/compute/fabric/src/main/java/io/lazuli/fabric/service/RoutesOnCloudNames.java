package io.lazuli.fabric.service;

import io.lazuli.api.access.IsolationApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.service.ReservedHosts;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.Route;
import java.util.List;

/** Finds, for the doctor, the web roles that serve a host name of the cloud itself. Pure. */
final class RoutesOnCloudNames {

    private static final int MAX_FINDINGS = 30;

    private RoutesOnCloudNames() {}

    static IsolationApi.Findings in(
            List<FabricService.DeploymentInfo> deployments, ReservedHosts cloudNames, String cloudDomain) {
        return new IsolationApi.Findings(deployments.stream().flatMap(deployment -> deployment.roles().stream()
                        .filter(role -> role.kind() == RoleKind.WEB && role.exposure().isRouted())
                        .flatMap(role -> role.webRole(deployment.name()).andEndpoints()))
                .flatMap(role -> role.allRoutes(cloudDomain).stream().map(Route::host).distinct().filter(cloudNames::contains)
                        .map(host -> new IsolationApi.Finding(
                                role.deployment() + "/" + role.role() + " serves " + host + ", a name of the cloud itself",
                                "it gets the cookies of that name, and can pass for the cloud's own pages",
                                "give it another route or name, unless you trust its team as you trust an owner of the cloud")))
                .limit(MAX_FINDINGS).toList());
    }
}
