package io.lazuli.monitor.charts;

import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.api.monitor.ChartApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Shows the past of the cloud and of its deployments. */
public final class ChartRoutes {

    private static final int MAX_READERS = 32;
    private static final String NOT_UPGRADED = "the past is recorded when all nodes are upgraded and have started";

    private final StoredCharts charts;
    private final FabricService fabric;
    private final FormatLevel level;
    private final Clock clock;
    private final Semaphore readers = new Semaphore(MAX_READERS);

    public ChartRoutes(RowStore rows, FabricService fabric, FormatLevel level, Clock clock) {
        this.charts = new StoredCharts(rows);
        this.fabric = fabric;
        this.level = level;
        this.clock = clock;
    }

    public void addTo(Routes routes) {
        routes.serve(ChartApi.OF_CLOUD, (request, call) -> {
            Window window = Window.of(request.range(), request.stepMinutes(), clock.epochMillis());
            return reading(() -> ofCloud(window));
        });
        routes.serve(ChartApi.OF_DEPLOYMENT, (request, call) -> {
            Window window = Window.of(request.range(), request.stepMinutes(), clock.epochMillis());
            return fabric.on(call).deployment(request.name()).thenCompose(info -> reading(() -> ofDeployment(info, window)));
        });
    }

    private ChartApi.CloudCharts ofCloud(Window window) {
        List<Period> periods = charts.read(Subject.CLOUD, window);
        return new ChartApi.CloudCharts(window.fromMillis(), window.toMillis(), window.stepMillis(),
                window.points(periods, Subject.TOTAL), window.points(periods, Subject.STORAGE),
                window.points(periods, Subject.NODES), level.hasReached(FormatLevel.SCALING) ? null : NOT_UPGRADED);
    }

    private ChartApi.DeploymentCharts ofDeployment(DeploymentInfo deployment, Window window) {
        Subject subject = Subject.of(deployment);
        List<Period> periods = charts.read(subject, window);
        Map<String, List<ChartApi.ChartPoint>> roles = new TreeMap<>();
        deployment.roles().forEach(role -> roles.put(role.name(), window.points(periods, role.name())));
        String notRecorded = null;
        if (!level.hasReached(FormatLevel.SCALING)) {
            notRecorded = NOT_UPGRADED;
        } else if (periods.isEmpty() && charts.lacksRoomFor(subject)) {
            notRecorded = "the cloud keeps the past of " + StoredCharts.MAX_DEPLOYMENTS + " deployments, and has more";
        }
        return new ChartApi.DeploymentCharts(window.fromMillis(), window.toMillis(), window.stepMillis(),
                window.points(periods, Subject.TOTAL), roles, notRecorded);
    }

    private <T> CompletionStage<T> reading(Supplier<T> read) {
        if (!readers.tryAcquire()) {
            return CompletableFuture.failedStage(
                    new ApiException(503, "Unavailable", "the node is busy with " + MAX_READERS + " readers of charts"));
        }
        return CompletableFuture.supplyAsync(() -> {
            try {
                return read.get();
            } catch (StoreUnavailableException e) {
                throw new ApiException(503, "Unavailable", "the past cannot be read while group 0 of the store has no leader");
            } finally {
                readers.release();
            }
        }, Thread::startVirtualThread);
    }
}
