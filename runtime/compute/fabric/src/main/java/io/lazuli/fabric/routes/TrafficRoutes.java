package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Routes;
import io.lazuli.api.fabric.TrafficApi;
import io.lazuli.api.fabric.TrafficSurvey;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.TrafficService;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What the API does with maintenance and staged shares. */
public record TrafficRoutes(FabricService fabric, TrafficSurvey survey) {

    public void addTo(Routes routes) {
        routes.serve(TrafficApi.SHOW,
                (request, call) -> surveyed(request.name(), fabric.on(call).traffic().status(request.name())));
        routes.serve(TrafficApi.SET_SHARE, this::setShare);
        routes.serve(TrafficApi.BEGIN_MAINTENANCE, (request, call) -> setMaintenance(request.name(), true, call));
        routes.serve(TrafficApi.END_MAINTENANCE, (request, call) -> setMaintenance(request.name(), false, call));
    }

    private CompletionStage<TrafficApi.Traffic> setMaintenance(String name, boolean on, Call call) {
        call.note(on ? "maintenance on" : "maintenance off");
        return surveyed(name, fabric.on(call).traffic().setMaintenance(name, on));
    }

    private CompletionStage<TrafficApi.Traffic> setShare(TrafficApi.Share request, Call call) {
        if (request.stagedPercent() == null) {
            throw ApiException.invalid("'stagedPercent' is missing in the query; give a whole number from 0 to 100");
        }
        call.note(request.stagedPercent() + "% staged");
        return surveyed(request.name(),
                fabric.on(call).traffic().setStagedShare(request.name(), request.version(), request.stagedPercent()));
    }

    private CompletionStage<TrafficApi.Traffic> surveyed(String name, CompletionStage<TrafficService.Status> stored) {
        return stored.thenCompose(status -> survey.of(name, expected(status))
                .thenApply(found -> new TrafficApi.Traffic(
                        status.state().maintenance(), status.state().stagedPercent(), status.liveVersion(),
                        status.stagedVersion() == 0 ? null : status.stagedVersion(), found.gateways(), found.recent())));
    }

    private static Optional<TrafficSurvey.Expected> expected(TrafficService.Status status) {
        return !status.inCatalog() ? Optional.empty()
                : Optional.of(new TrafficSurvey.Expected(status.state().maintenance(), status.state().stagedPercent()));
    }
}
