package io.lazuli.fabric.account;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.service.keys.Keyring;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Keeps an edge node's {@link AccountKeyCache} right: says to the keeper what it knows, now and then and after every news,
 * and is told what it lacks. Keeps nothing over a restart; the cache goes on with what it has until this knows all again.
 */
public final class AccountKeyFeed extends AbstractBehavior<AccountKeyFeed.Command> {

    /** Further pages are dropped. The next report brings their news again. */
    private static final int MAX_OPENING = 16;

    public sealed interface Command {}

    /**
     * News from the keeper.
     *
     * @param epoch of the keeper; of an older one than the latest nothing is heeded
     * @param reportNanos {@code sentNanos} of the report that this answers, or {@link #UNASKED}
     */
    public record Page(long epoch, long reportNanos, AccountChanges changes) implements Command, WireMessage {
        static final long UNASKED = Long.MIN_VALUE;
    }

    private record Opened(Page page, AccountChanges changes, Throwable failure) implements Command {}

    private enum Tick implements Command { REPORT }

    private final NodeId node;
    private final RecipientRef<? super AccountKeeper.Report> keeper;
    private final AccountKeyCache cache;
    private final KeySeal seal;
    private final Clock clock;
    private final ActorRef<Page> self;
    private final AccountCopy copy = new AccountCopy();
    private long epoch;
    /** Pages whose keys are being opened. */
    private int opening;

    public static Behavior<Command> create(
            NodeId node, RecipientRef<? super AccountKeeper.Report> keeper, AccountKeyCache cache, Duration reportInterval, Clock clock) {
        return create(node, keeper, cache, Keyring.NONE, reportInterval, clock);
    }

    static Behavior<Command> create(NodeId node, RecipientRef<? super AccountKeeper.Report> keeper, AccountKeyCache cache,
            Keyring keyring, Duration reportInterval, Clock clock) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.REPORT, Duration.ZERO, reportInterval);
            return new AccountKeyFeed(context, node, keeper, cache, new KeySeal(keyring), clock);
        }));
    }

    private AccountKeyFeed(
            ActorContext<Command> context, NodeId node, RecipientRef<? super AccountKeeper.Report> keeper, AccountKeyCache cache,
            KeySeal seal, Clock clock) {
        super(context);
        this.seal = seal;
        this.node = node;
        this.keeper = keeper;
        this.cache = cache;
        this.clock = clock;
        this.self = context.getSelf().narrow();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Page.class, this::onPage)
                .onMessage(Opened.class, this::onOpened)
                .onMessageEquals(Tick.REPORT, this::onReport)
                .build();
    }

    private Behavior<Command> onPage(Page page) {
        if (page.changes().accounts().stream().noneMatch(account -> account.key1().isSealed() || account.key2().isSealed())) {
            return heed(page);
        }
        if (opening < MAX_OPENING) {
            opening++;
            getContext().pipeToSelf(seal.open(page.changes()), (changes, failure) -> new Opened(page, changes, failure));
        }
        return this;
    }

    /** The keyring itself warns of a missing master key. */
    private Behavior<Command> onOpened(Opened opened) {
        opening--;
        if (opened.failure() != null) {
            getContext().getLog().debug("the keys of accounts cannot be opened now", opened.failure());
            return this;
        }
        return heed(new Page(opened.page().epoch(), opened.page().reportNanos(), opened.changes()));
    }

    private Behavior<Command> heed(Page page) {
        if (page.epoch() < epoch) {
            return this;
        }
        epoch = page.epoch();
        AccountsKnown before = copy.known();
        copy.apply(page.changes());
        boolean complete = copy.known().complete() == page.changes().currentVersion();
        boolean news = copy.known().complete() != before.complete() || !page.changes().accounts().isEmpty();
        if (news && copy.known().complete() >= 0) {
            cache.honour(copy.honoured());
        }
        if (complete && page.reportNanos() != Page.UNASKED) {
            cache.wasRightAt(page.reportNanos());
        }
        return copy.known().equals(before) ? this : onReport();
    }

    private Behavior<Command> onReport() {
        keeper.tell(new AccountKeeper.Report(node, epoch, copy.known(), clock.nanos(), self));
        return this;
    }
}
