package io.lazuli.monitor.troubles;

import io.lazuli.api.Routes;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.api.monitor.TroubleApi.Troubles;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Shows the troubles that a caller may see. It filters before it cuts, so that one team's many hide none of another's. */
public record TroubleRoutes(Supplier<CompletionStage<Troubles>> survey) {

    public void addTo(Routes routes) {
        routes.serve(TroubleApi.LIST, (request, call) -> survey.get()
                .thenCompose(all -> all.needsOwners()
                        ? routes.view(call).thenApply(all::visibleIn) : CompletableFuture.completedStage(all))
                .thenApply(visible -> page(visible, request.deployment())));
    }

    static Troubles page(Troubles visible, String deployment) {
        List<Trouble> wanted = visible.troubles().stream()
                .filter(trouble -> deployment == null || deployment.equals(trouble.deployment())).toList();
        int shown = Math.min(wanted.size(), TroubleApi.MAX_TROUBLES);
        return new Troubles(wanted.subList(0, shown), wanted.size() - shown, visible.unchecked());
    }
}
