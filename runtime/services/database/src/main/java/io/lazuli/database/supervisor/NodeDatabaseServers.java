package io.lazuli.database.supervisor;

import io.lazuli.database.agent.Agent;
import io.lazuli.database.agent.Copies;
import io.lazuli.database.board.AgentReportCache;
import io.lazuli.database.board.AgentRequest;
import io.lazuli.database.engine.Engines;
import io.lazuli.database.model.LocalCopies;
import io.lazuli.database.model.LocalLogs;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.model.Topology;
import io.lazuli.database.plan.StorageNodes;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.NodePlace;
import io.lazuli.service.NodeStartException;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.disk.DiskCapacity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Keeps the servers of databases alive: the report cache on every node, and supervisors and an agent on each storage node. */
public final class NodeDatabaseServers implements Service {

    private static final long MIN_REBUILD_AFTER_MILLIS = 1_000;
    private static final long MAX_REBUILD_AFTER_MILLIS = Duration.ofDays(365).toMillis();
    private static final Duration NOTICE_TIMEOUT = Duration.ofSeconds(3);

    @Override
    public Descriptor describe() {
        // The journal of a deleted database stays, so that a node which comes back erases its copy.
        return Descriptor.named("database-servers").storing(RowKind.notBackedUp(PartitionKind.JOURNAL, Supervisor.JOURNAL_PREFIX,
                RowKind.Lifetime.CLOUD, "a restored database gets new copies"));
    }

    @Override
    public void start(ServiceContext node) {
        Engines engines = new Engines(node.config(), node.place(), node.require(ServerLinks.class),
                () -> node.formatLevel().hasReached(FormatLevel.DATABASE_OPTIONS));
        AgentReportCache reportCache = new AgentReportCache(node);
        SupervisorRegion supervisors = new SupervisorRegion(node, reportCache, new SettingsReader(node.config())
                .millisIn("lazuli.database.rebuild-after", MIN_REBUILD_AFTER_MILLIS, MAX_REBUILD_AFTER_MILLIS));
        reportCache.start(supervisors::start);
        node.provide(Engines.class, engines);
        node.provide(Topology.class, reportCache);
        node.provide(Supervisors.class, supervisors);
        node.provide(Hooks.Stopping.class, (stopping, within) -> announceStop(node, reportCache, stopping, within));
        node.onStop(StopStage.UNBIND, () -> {
            supervisors.close();
            return CompletableFuture.completedStage(null);
        });
        if (node.place().hasRole(MemberFacts.STORAGE)) {
            startAgent(node, engines, supervisors);
        } else {
            node.provide(LocalCopies.class, List::of);
        }
    }

    private static void startAgent(ServiceContext node, Engines engines, SupervisorRegion supervisors) {
        NodePlace place = node.place();
        try {
            long reserveBytes = DiskCapacity.of(place.directory(), StoreSettings.of(node.config())).reserveBytes();
            Copies copies = node.own(new Copies(place, engines, reserveBytes, node.clock()));
            copies.open();
            node.spawn(Agent.create(new Agent.Dependencies(
                    copies, engines, place.facts().faultDomain(), node.clock(), supervisors::report)), "database-agent");
            node.provide(LocalCopies.class, copies);
            node.provide(LocalLogs.class, copies);
            node.provide(Hooks.DiskReserve.class, copies::neededFreeBytes);
            // The primaries of a node that the others have removed are deposed already.
            node.onStop(StopStage.HAND_OVER, () -> node.stopsByPlan() ? copies.handOver() : copies.stop(false));
            node.onStop(StopStage.FLUSH, () -> copies.stop(true));
        } catch (IOException e) {
            throw new NodeStartException("cannot use the databases in " + place.directory() + ": " + e);
        }
    }

    private static CompletionStage<Void> announceStop(
            ServiceContext node, AgentReportCache reportCache, List<String> stopping, Duration within) {
        StorageNodes nodes = reportCache.storageNodes();
        if (nodes.sites().isEmpty() || !stopping.containsAll(nodes.reachable())) {
            return CompletableFuture.completedStage(null);
        }
        return Asking.<AgentRequest, AgentRequest.Answer>askAll(AgentRequest.KEY,
                replyTo -> new AgentRequest.StopWithCloud(within.toMillis(), replyTo), NOTICE_TIMEOUT, node.system())
                .thenAccept(answers -> { });
    }
}
