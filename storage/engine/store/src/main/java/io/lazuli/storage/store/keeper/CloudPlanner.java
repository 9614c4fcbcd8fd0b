package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.FormatLevel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the {@link CloudPlan} while this node leads group 0: which nodes are given up, and which replica moves next. The
 * plan goes to this node's board, from where it spreads. For the keeper's thread.
 */
final class CloudPlanner {

    private static final Logger LOG = LoggerFactory.getLogger(CloudPlanner.class);
    private static final long READ_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LiveLeaderBoard board;
    private final FormatLevel level;
    private final Retirements retirements;
    private final MovePace movePace = new MovePace();
    /** While this node leads group 0 and has read them. */
    private Optional<List<Retirement>> retired = Optional.empty();
    private Optional<Long> askedAtNanos = Optional.empty();

    CloudPlanner(LiveLeaderBoard board, Retirements retirements, FormatLevel level) {
        this.level = level;
        this.board = board;
        this.retirements = retirements;
    }

    /** Whether the board has the plan of this term. Below {@link FormatLevel#SELF_HEALING} no node leaves. */
    boolean knowsWhoLeaves(GroupTable table) {
        return !level.hasReached(FormatLevel.SELF_HEALING)
                || table.known().filter(known -> known.term() == board.plan().term()).isPresent();
    }

    /** This node leads no group. */
    void rest() {
        movePace.reset();
    }

    /**
     * Says what all leaders are to do, once it is known which nodes are given up. Does nothing where the table is not known.
     *
     * @return a reading of these nodes that was begun because it was time; what it finds is to be told to {@link #learn}
     */
    Optional<CompletionStage<List<Retirement>>> plan(GroupTable table, KeeperPlan.View view, long nowNanos) {
        if (table.known().isEmpty() || !level.hasReached(FormatLevel.SELF_HEALING)) {
            movePace.reset();
            retired = Optional.empty();
            return Optional.empty();
        }
        Optional<CompletionStage<List<Retirement>>> reading = readIfDue(nowNanos);
        retired.ifPresent(known -> tell(CloudPlan.of(table.known().get().term(), known, move(view, nowNanos))));
        return reading;
    }

    private Optional<CompletionStage<List<Retirement>>> readIfDue(long nowNanos) {
        if (askedAtNanos.isPresent() && nowNanos - askedAtNanos.get() < READ_INTERVAL_NANOS) {
            return Optional.empty();
        }
        askedAtNanos = Optional.of(nowNanos);
        return Optional.of(retirements.read());
    }

    private Optional<CloudPlan.NewReplica> move(KeeperPlan.View view, long nowNanos) {
        boolean complete = KeeperPlan.isComplete(view);
        return movePace.order(complete, complete ? KeeperPlan.nextMove(view) : Optional.empty(), nowNanos);
    }

    private void tell(CloudPlan plan) {
        plan.move().filter(move -> !plan.move().equals(board.plan().move())).ifPresent(move ->
                LOG.info("to spread the replicas better, group {} gets one on node {}", move.group(), move.node()));
        board.learnPlan(plan);
    }

    /**
     * Ends those that are done.
     *
     * @param groups all besides group 0
     * @param present Raft addresses of the nodes that can be reached
     */
    void learn(List<Retirement> read, Set<Integer> groups, Set<String> present) {
        retired = Optional.of(read);
        List<Retirement> done = read.stream().filter(one -> isDone(one, groups, present)).toList();
        if (!done.isEmpty()) {
            LOG.info("these nodes hold nothing any more, or are back: {}", done.stream().map(Retirement::name).toList());
            retirements.end(done);
        }
    }

    /** One that was removed and runs still gets nothing new; one that was replaced and is back is like any other. */
    private boolean isDone(Retirement retirement, Set<Integer> groups, Set<String> present) {
        if (present.contains(retirement.address())) {
            return retirement.kind() == Retirement.Kind.REPLACED;
        }
        if (board.chunkHolders().map(holders -> holders.contains(retirement.address())).orElse(true)) {
            return false;
        }
        return Stream.concat(Stream.of(0), groups.stream()).allMatch(group -> board.replicasOf(group)
                .filter(known -> known.nodes().size() == known.voters())
                .filter(known -> known.nodes().stream().noneMatch(voter -> voter.value().equals(retirement.name())))
                .isPresent());
    }
}
