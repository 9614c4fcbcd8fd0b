package io.lazuli.api.fabric;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Asks all gateways about the visitors of a deployment. It needs the format level {@code GATEWAY}. */
public interface TrafficSurvey {

    /** @param expected empty if the catalog has no live role of the deployment */
    CompletionStage<Result> of(String deployment, Optional<Expected> expected);

    /** What a gateway follows that is up to date. */
    record Expected(boolean maintenance, int stagedPercent) {}

    record Result(TrafficApi.Gateways gateways, TrafficApi.Comparison recent) {}
}
