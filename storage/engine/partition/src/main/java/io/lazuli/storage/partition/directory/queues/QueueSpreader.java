package io.lazuli.storage.partition.directory.queues;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.queue.QueueLength;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Spreads the queues of all accounts over the groups, when groups were added and now and then ({@link QueueSpread}). Also wakes
 * accounts that have left something unfinished, and ends abandoned imports.
 * One on each storage node; only that on the node that leads group 0 does anything,
 * because the directories are there. Should two do so for a moment, a queue may move once more than it had to.
 *
 * <pre>
 * waiting --due--> reading accounts --> reading work and queues of one --> moving a queue, pause, the next --> next account -->
 * waiting
 *    ^                                                                                                       |
 *    +------------------------- a failure, a node that is away, another leader ------------------------------+
 * </pre>
 *
 * <p>Reads rows, so that no account's actor wakes up for nothing. One page of accounts or queues is in memory. Keeps nothing
 * durable.
 */
public final class QueueSpreader {

    /** What it is told, by itself only. */
    public sealed interface Command {}

    private enum Due implements Command { LOOK, MOVE }

    /** @param error null if they could be read */
    private record Accounts(List<PartitionId> accounts, Throwable error) implements Command {}

    /** Has a row if something in the account is unfinished. */
    private record Work(RowPage page, Throwable error) implements Command {}

    private record Queues(RowPage page, Throwable error) implements Command {}

    /** @param reply null if there was none in time */
    private record Answered(QueueSpread.Move move, AccountReply reply) implements Command {}

    /**
     * When it works.
     *
     * @param lookMillis between two looks whether there is something to do, which cost nothing
     * @param againMillis between two passes at least; doubles while queues that should move stay
     * @param passMillis between two passes if nothing has changed, and at most
     * @param pauseMillis between two moves
     * @param moveMillis for so long a move is waited for
     */
    public record Pace(long lookMillis, long againMillis, long passMillis, long pauseMillis, long moveMillis) {

        public static final Pace USUAL = new Pace(2_000, 20_000, 600_000, 100, 15_000);
    }

    /**
     * @param mayMove whether this is the node that does it, and all nodes and groups are well
     * @param takesGrowth whether a group has room
     * @param random a number below the given one
     */
    public record Needs(RowStore store, ActorRef<AccountRequest> accounts, Supplier<SortedSet<Integer>> groups,
            BooleanSupplier mayMove, IntPredicate takesGrowth, Clock clock, IntUnaryOperator random) {}

    private static final int DIRECTORY_GROUP = 0;

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Needs needs;
    private final Pace pace;
    private final Deque<PartitionId> accounts = new ArrayDeque<>();
    private boolean moreAccounts;
    private PartitionId account;
    private QueueSpread spread;
    private boolean passing;
    /** Whether this pass has left all groups even. */
    private boolean even;
    private int moved;
    /** Of this pass, or the last one. */
    private SortedSet<Integer> groups = new TreeSet<>();
    private Optional<Long> lastPassNanos = Optional.empty();
    private long pauseMillis;

    private QueueSpreader(ActorContext<Command> context, TimerScheduler<Command> timers, Needs needs, Pace pace) {
        this.context = context;
        this.timers = timers;
        this.needs = needs;
        this.pace = pace;
        this.pauseMillis = pace.againMillis();
    }

    public static Behavior<Command> create(Needs needs, Pace pace) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Due.LOOK, Duration.ofMillis(pace.lookMillis()));
            return new QueueSpreader(context, timers, needs, pace).receive();
        }))).onFailure(SupervisorStrategy.restart());
    }

    private Behavior<Command> receive() {
        return Behaviors.receive(Command.class)
                .onMessageEquals(Due.LOOK, this::look)
                .onMessageEquals(Due.MOVE, this::move)
                .onMessage(Accounts.class, this::accounts)
                .onMessage(Work.class, this::work)
                .onMessage(Queues.class, this::queues)
                .onMessage(Answered.class, this::answered)
                .build();
    }

    private Behavior<Command> look() {
        boolean may = needs.store().formatLevel().hasReached(FormatLevel.SELF_HEALING)
                && needs.mayMove().getAsBoolean();
        if (!passing && may && isDue()) {
            passing = true;
            even = true;
            moved = 0;
            groups = needs.groups().get();
            readAccounts("");
        }
        return Behaviors.same();
    }

    private boolean isDue() {
        SortedSet<Integer> now = needs.groups().get();
        long pause = !isSpreadable(now) ? pace.passMillis() : now.equals(groups) ? pauseMillis : pace.againMillis();
        return lastPassNanos.isEmpty() || needs.clock().nanos() - lastPassNanos.get() >= TimeUnit.MILLISECONDS.toNanos(pause);
    }

    /** In a single group there is only unfinished work to look for. */
    private static boolean isSpreadable(SortedSet<Integer> groups) {
        return groups.size() > 1;
    }

    private void readAccounts(String afterName) {
        context.pipeToSelf(
                needs.store().partitions(DIRECTORY_GROUP, PartitionKind.ACCOUNT, afterName, StoreLimits.MAX_PAGE_PARTITIONS),
                Accounts::new);
    }

    private Behavior<Command> accounts(Accounts read) {
        if (!passing || read.error != null) {
            return end(false);
        }
        accounts.addAll(read.accounts);
        moreAccounts = read.accounts.size() == StoreLimits.MAX_PAGE_PARTITIONS;
        return nextAccount();
    }

    private Behavior<Command> nextAccount() {
        if (accounts.isEmpty()) {
            if (!moreAccounts) {
                return end(even);
            }
            readAccounts(account.name());
            return Behaviors.same();
        }
        account = accounts.remove();
        RowRange firstWork = RowRange.ascending(DirectoryRows.workBegin(), DirectoryRows.workEnd(), 1);
        context.pipeToSelf(needs.store().scan(account, firstWork, ReadPoint.latest()), Work::new);
        return Behaviors.same();
    }

    /** An account whose actor died in the middle is woken, because perhaps nobody else looks at what it has left unfinished. */
    private Behavior<Command> work(Work read) {
        if (!passing || read.error != null) {
            return end(false);
        }
        if (!read.page.rows().isEmpty()) {
            String entityId = account.toString();
            Asking.<AccountRequest, AccountReply>ask(needs.accounts(), replyTo -> new AccountRequest.Resume(entityId, replyTo),
                    Duration.ofMillis(pace.moveMillis()), context.getSystem());
        }
        AbandonedQueueImports.end(
                needs.store(), account, needs.clock().settledMillis(), needs.accounts(), context.getSystem().ignoreRef());
        if (!isSpreadable(groups)) {
            return nextAccount();
        }
        spread = new QueueSpread(groups, needs.takesGrowth(), needs.random());
        readQueues(AccountRows.queueKey(""));
        return Behaviors.same();
    }

    private void readQueues(byte[] from) {
        RowRange range = RowRange.ascending(from, AccountRows.queuesEnd(), StoreLimits.MAX_PAGE_ROWS);
        context.pipeToSelf(needs.store().scan(account, range, ReadPoint.latest()), Queues::new);
    }

    private Behavior<Command> queues(Queues read) {
        if (!passing || read.error != null) {
            return end(false);
        }
        for (Row row : read.page.rows()) {
            spread.add(DirectoryRows.nameOf(row.key()), AccountRows.entryOf(row.value()));
        }
        if (read.page.more()) {
            byte[] last = read.page.rows().getLast().key();
            readQueues(Arrays.copyOf(last, last.length + 1));
            return Behaviors.same();
        }
        return move();
    }

    private Behavior<Command> move() {
        if (!passing || !needs.mayMove().getAsBoolean()) {
            return end(false);
        }
        Optional<QueueSpread.Move> next = spread.next();
        if (next.isEmpty()) {
            even &= !spread.isUneven();
            return nextAccount();
        }
        QueueSpread.Move move = next.get();
        context.pipeToSelf(ask(move, account.toString(), context.getSystem()), (reply, error) -> new Answered(move, reply));
        return Behaviors.same();
    }

    /** Not if the queue is too long, because each try costs commits and leaves a destroyed partition. Any thread. */
    private CompletionStage<AccountReply> ask(QueueSpread.Move move, String entityId, ActorSystem<?> system) {
        return QueueLength.isTooLongToMove(needs.store(), move.from()).thenCompose(tooLong -> tooLong
                ? CompletableFuture.completedStage(new AccountReply.Outdated())
                : Asking.<AccountRequest, AccountReply>ask(needs.accounts(), replyTo -> new AccountRequest.MoveQueue(
                        entityId, move.queue(), move.from().toString(), move.group(), replyTo),
                        Duration.ofMillis(pace.moveMillis()), system));
    }

    private Behavior<Command> answered(Answered answered) {
        if (!passing) {
            return end(false);
        }
        if (answered.reply instanceof AccountReply.Done) {
            spread.moved(answered.move);
            moved++;
        } else {
            context.getLog().debug("queue {} of {} stays: {}", answered.move.queue(), account, answered.reply);
            spread.stayed();
        }
        timers.startSingleTimer(Due.MOVE, Duration.ofMillis(pace.pauseMillis()));
        return Behaviors.same();
    }

    /** Also when something arrives that was begun before a restart. */
    private Behavior<Command> end(boolean allEven) {
        if (moved > 0) {
            context.getLog().info("moved {} queues, to spread them over groups {}", moved, groups);
        }
        if (allEven) {
            pauseMillis = pace.passMillis();
        } else {
            pauseMillis = moved > 0 ? pace.againMillis() : Math.min(pace.passMillis(), 2 * pauseMillis);
        }
        moved = 0;
        passing = false;
        accounts.clear();
        lastPassNanos = Optional.of(needs.clock().nanos());
        return Behaviors.same();
    }
}
