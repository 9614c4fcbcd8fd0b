package io.lazuli.database.board;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.Topology;
import io.lazuli.database.plan.StorageNodes;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.ServiceContext;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.typed.Cluster;

/** Caches the latest report of each agent, and derives the routes from them. One actor writes, and any thread reads. */
public final class AgentReportCache implements Topology {

    private static final Duration SWEEP_INTERVAL = Duration.ofMillis(500);
    /** Longer than a node needs to start again. */
    private static final Duration REPORT_TTL = Duration.ofMinutes(2);
    private static final Duration REPLICATION_TIMEOUT = Duration.ofSeconds(30);

    private sealed interface Command {}

    private record Received(AgentReport agentReport, long atNanos) implements Command {}

    private enum Sweep implements Command { SWEEP }

    private final ServiceContext node;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Map<String, Received> latest = new ConcurrentHashMap<>();
    private volatile Map<String, Route> routes = Map.of();
    private volatile StorageNodes storageNodes = new StorageNodes(Set.of(), Set.of(), List.of());

    public AgentReportCache(ServiceContext node) {
        this.node = node;
    }

    /** @param inUse runs for each report, of which a cloud without databases has none. It must not block */
    public void start(Runnable inUse) {
        node.spawn(Behaviors.<Command>setup(context -> Behaviors.withTimers(timers -> {
            context.getSystem().receptionist().tell(Receptionist.register(AgentReport.KEY,
                    context.messageAdapter(AgentReport.class, agentReport -> new Received(agentReport, node.clock().nanos()))));
            return Behaviors.receiveMessage(command -> {
                switch (command) {
                    case Received news -> {
                        Received former = latest.put(news.agentReport().node(), news);
                        if (former == null || !former.agentReport().equals(news.agentReport())) {
                            update();
                        }
                        inUse.run();
                    }
                    case Sweep sweep -> {
                        latest.values().removeIf(old -> node.clock().nanos() - old.atNanos() > REPORT_TTL.toNanos());
                        update();
                    }
                }
                if (!latest.isEmpty() && !timers.isTimerActive(Sweep.SWEEP)) {
                    timers.startSingleTimer(Sweep.SWEEP, SWEEP_INTERVAL);
                }
                return Behaviors.same();
            });
        })), "database-board");
    }

    @Override
    public Map<String, Route> routes() {
        return routes;
    }

    @Override
    public boolean missesStorageNode() {
        StorageNodes nodes = storageNodes;
        return nodes.reachable().size() < nodes.known().size();
    }

    @Override
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public CompletionStage<Void> awaitReplicated(String id, long epoch) {
        return askPrimary(id, epoch, 0);
    }

    /** An agent of an earlier release would wait for a standby in any case, and so fail slow reads without one. */
    @Override
    public CompletionStage<Void> awaitIfCancelled(String id, long epoch, int backendPid) {
        return node.formatLevel().hasReached(FormatLevel.DATABASE_OPTIONS) ? askPrimary(id, epoch, backendPid)
                : CompletableFuture.completedStage(null);
    }

    private CompletionStage<Void> askPrimary(String id, long epoch, int backendPid) {
        Optional<AgentReport> primary = agentReports().filter(agentReport -> agentReport.copies().stream()
                .anyMatch(copy -> copy.id().equals(id) && copy.epoch() == epoch && copy.writes())).findAny();
        CompletionStage<AgentRequest.Answer> answer = primary.isEmpty()
                ? CompletableFuture.completedStage(new AgentRequest.Answer(false))
                : Asking.ask(primary.get().agent(), replyTo -> new AgentRequest.AwaitReplicated(id, epoch, replyTo, backendPid),
                        REPLICATION_TIMEOUT, node.system());
        return answer.thenAccept(result -> {
            if (!result.done()) {
                throw new DatabaseException(DatabaseException.Reason.BUSY, "no standby has confirmed the last commits");
            }
        });
    }

    public StorageNodes storageNodes() {
        return storageNodes;
    }

    /** Also returns the agent of an unreachable node. */
    public Optional<ActorRef<AgentRequest>> agentOf(String name) {
        return Optional.ofNullable(latest.get(name)).map(last -> last.agentReport().agent());
    }

    private StorageNodes findStorageNodes() {
        Set<String> known = new HashSet<>();
        Set<String> reachable = new HashSet<>();
        CurrentClusterState cluster = Cluster.get(node.system()).state();
        cluster.getMembers().forEach(member -> {
            if (member.hasRole(MemberFacts.STORAGE)) {
                String name = MemberFacts.ofClusterRoles(member.getRoles()).node().value();
                known.add(name);
                if (!cluster.unreachable().contains(member)) {
                    reachable.add(name);
                }
            }
        });
        node.stores().leaderBoard().replicasOf(0).ifPresent(replicas -> {
            replicas.nodes().forEach(voter -> known.add(voter.value()));
            // Of a voter that has been away since the cloud's start, nobody knows the name.
            IntStream.range(known.size(), replicas.voters()).forEach(number -> known.add("voter " + number));
        });
        return new StorageNodes(
                known, reachable, agentReports().filter(told -> reachable.contains(told.node())).map(AgentReport::site).toList());
    }

    private void update() {
        storageNodes = findStorageNodes();
        Map<String, Route> next =
                RouteChoice.of(agentReports().flatMap(told -> told.copies().stream()), storageNodes.reachable());
        if (!next.equals(routes)) {
            routes = Map.copyOf(next);
            listeners.forEach(Runnable::run);
        }
    }

    private Stream<AgentReport> agentReports() {
        return latest.values().stream().map(Received::agentReport);
    }
}
