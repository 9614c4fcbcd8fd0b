package io.lazuli.database.supervisor;

import io.lazuli.database.board.AgentReportCache;
import io.lazuli.database.board.AgentRequest;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.plan.LossOffer;
import io.lazuli.database.plan.Report;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.Steps;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.HashCodeMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** This node's way to the supervisors, which live on the storage nodes. It starts with the first database. */
public final class SupervisorRegion implements Supervisors {

    private static final EntityTypeKey<Supervisor.Command> TYPE = EntityTypeKey.create(Supervisor.Command.class, "database");
    /** All nodes must agree on it. */
    private static final int SHARDS = 16;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(8);
    /** Those who watch all databases wait only briefly for each. */
    private static final Duration BRIEF_SURVEY_TIMEOUT = Duration.ofMillis(500);

    private final ServiceContext node;
    private final Supervisor.Dependencies dependencies;
    private CompletableFuture<ActorRef<ShardingEnvelope<Supervisor.Command>>> region;
    private volatile boolean leaving;

    public SupervisorRegion(ServiceContext node, AgentReportCache reportCache, long rebuildAfterMillis) {
        this.node = node;
        this.dependencies = new Supervisor.Dependencies(reportCache, node.clock(), rebuildAfterMillis);
    }

    /** It does not block, and may be repeated. Below the format level the oldest node might have no coordinator. */
    public synchronized CompletableFuture<ActorRef<ShardingEnvelope<Supervisor.Command>>> start() {
        if (leaving || !node.formatLevel().hasReached(FormatLevel.DATABASES)) {
            return CompletableFuture.failedFuture(
                    busy(leaving ? "this node stops" : "not all nodes are known to run this version of Lazuli"));
        }
        if (region == null || region.isCompletedExceptionally()) {
            region = CompletableFuture.supplyAsync(() -> ClusterSharding.get(node.system()).init(
                    Entity.of(TYPE, entity -> Supervisor.create(entity.getEntityId(), dependencies))
                            .withRole(MemberFacts.STORAGE).withMessageExtractor(new HashCodeMessageExtractor<>(SHARDS))),
                    node.blocking());
            Steps.logged(region);
        }
        return region;
    }

    /** A region that still holds messages would delay the end of its node. */
    public void close() {
        leaving = true;
    }

    /** It may be lost. Without a leader of the store no supervisor could act, and the reports would only pile up. */
    public void report(String id, Report report) {
        var started = start();
        if (started.isDone() && node.stores().leaderBoard().leaderOf(0).isPresent()) {
            started.thenAccept(running -> running.tell(new ShardingEnvelope<>(id, new Supervisor.Hear(report))));
        }
    }

    @Override
    public CompletionStage<List<EngineOffer>> engines() {
        return start().thenCompose(running ->
                        Asking.askAll(AgentRequest.KEY, AgentRequest.FindEngine::new, REQUEST_TIMEOUT, node.system()))
                .thenApply(answers -> answers.stream().flatMap(Optional::stream).map(AgentRequest.EngineFound::offer)
                        .sorted(Comparator.comparing(EngineOffer::node)).toList());
    }

    @Override
    public CompletionStage<DatabaseStatus> define(Definition definition) {
        return ask(definition.id(), new Supervisor.Define(definition))
                .thenCompose(described -> withSafeRemedy(described.status(), REQUEST_TIMEOUT));
    }

    @Override
    public CompletionStage<DatabaseStatus> status(String id) {
        return ask(id, new Supervisor.Describe(false))
                .thenCompose(described -> withSafeRemedy(described.status(), BRIEF_SURVEY_TIMEOUT));
    }

    /** A loss is offered only when it is known that nobody hears the nodes that the database waits for. */
    private CompletionStage<DatabaseStatus> withSafeRemedy(DatabaseStatus status, Duration timeout) {
        Set<String> atStake = LossOffer.nodesAtStake(status);
        return atStake.isEmpty() ? CompletableFuture.completedFuture(status)
                : node.require(Hooks.HeardNodes.class).among(atStake).toCompletableFuture()
                        .completeOnTimeout(atStake, timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .thenApply(heard -> heard.isEmpty() ? status : LossOffer.withheld(status));
    }

    @Override
    public CompletionStage<DatabaseStatus> switchOver(String id, String target) {
        return ask(id, new Supervisor.SwitchOver(target)).thenApply(Supervisor.Described::status);
    }

    @Override
    public CompletionStage<DatabaseStatus> acceptLoss(String id) {
        return ask(id, new Supervisor.AcceptLoss()).thenApply(Supervisor.Described::status);
    }

    @Override
    public CompletionStage<Upstream> primary(String id) {
        return ask(id, new Supervisor.Describe(true)).thenApply(described -> described.primary().orElseThrow(
                () -> busy(("the database has no serving primary. "
                        + String.join(" ", LossOffer.withheld(described.status()).problems())).strip())));
    }

    @Override
    public CompletionStage<List<String>> log(String id, String target, int maxEntries) {
        return dependencies.reportCache().agentOf(target).map(agent -> Asking.<AgentRequest, AgentRequest.LogRead>ask(
                        agent, replyTo -> new AgentRequest.ReadLog(id, maxEntries, replyTo), REQUEST_TIMEOUT, node.system()))
                .orElseGet(() -> CompletableFuture.failedFuture(new TimeoutException("nothing is heard of it")))
                .exceptionally(failure -> new AgentRequest.LogRead(List.of(), "it does not answer: " + Failures.cause(failure)))
                .thenApply(read -> {
                    if (!read.failure().isEmpty()) {
                        throw busy("the log on " + target + " cannot be read, because " + read.failure());
                    }
                    return read.entries();
                });
    }

    private CompletionStage<Supervisor.Described> ask(String id, Supervisor.Request request) {
        return start().thenCompose(running -> Asking.<ShardingEnvelope<Supervisor.Command>, Supervisor.Reply>ask(running,
                replyTo -> new ShardingEnvelope<>(id, new Supervisor.Ask(request, replyTo)), REQUEST_TIMEOUT, node.system()))
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(Failures.cause(failure) instanceof TimeoutException
                        ? busy("the database's supervisor has not answered in time") : failure))
                .thenApply(reply -> switch (reply) {
                    case Supervisor.Described described -> described;
                    case Supervisor.Refused refused -> throw new DatabaseException(refused.reason(), refused.message());
                });
    }

    private static DatabaseException busy(String message) {
        return new DatabaseException(DatabaseException.Reason.BUSY, message);
    }
}
