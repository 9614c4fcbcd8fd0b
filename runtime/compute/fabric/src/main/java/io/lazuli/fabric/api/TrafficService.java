package io.lazuli.fabric.api;

import io.lazuli.spec.web.TrafficState;
import java.util.concurrent.CompletionStage;

/** Directs the visitors of deployments. A change is durable when its stage completes, and gateways follow a moment later. */
public interface TrafficService {

    CompletionStage<Status> status(String name);

    CompletionStage<Status> setMaintenance(String name, boolean on);

    /** @param version that must be the staged one; 0 for any */
    CompletionStage<Status> setStagedShare(String name, int version, int percent);

    /**
     * @param stagedVersion 0 if there is none
     * @param inCatalog whether gateways are told of a live role, and so of the state
     */
    record Status(TrafficState state, int liveVersion, int stagedVersion, boolean inCatalog) {}
}
