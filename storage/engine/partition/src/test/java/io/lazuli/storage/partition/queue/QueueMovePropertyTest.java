package io.lazuli.storage.partition.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.queue.QueueMove.Step;
import io.lazuli.storage.partition.queue.QueueService.MessageDraft;
import io.lazuli.storage.partition.queue.QueueService.QueueMessage;
import io.lazuli.storage.partition.writer.SealedBatch;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.StoreUnavailableException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A queue that moves again and again, while its owners crash, are cut off and go on, and requests of its account arrive late and
 * twice. Chance picks who does the next step. No message may be lost, come twice, or come back after its deletion.
 */
class QueueMovePropertyTest {

    private static final int STEPS = 4_000;
    private static final int MAX_OWNERS = 6;
    private static final long LEASE_MILLIS = 50;
    private static final QueueLimits LIMITS = new QueueLimits(4, 5 << 20, 4, 4, 32 << 20, 3, 20);

    /** @param target of a hand-over that the account has asked for at some time */
    private record Asked(PartitionId source, PartitionId target) {}

    /** Where the account says that the queue is. */
    private record Entry(PartitionId partition, Optional<PartitionId> target) {}

    /** One writer of a partition, perhaps not the last. */
    private final class Owner {

        private final PartitionId partition;
        private final long epoch;
        private final QueueState state;
        private ReadPoint at;
        private QueueMove move;
        private Step next;
        private PartitionId target;
        private Claim claimed;
        private boolean ended;

        private Owner(PartitionId partition) {
            Claim claim = now(store.claim(partition));
            this.partition = partition;
            this.epoch = claim.epoch();
            this.at = claim.at();
            this.state = new QueueState(LIMITS, random::nextLong,
                    QueueHeader.of(now(store.get(partition, QueueRows.headerKey(), at))),
                    Progress.of(now(store.get(partition, QueueRows.progressKey(), at))));
        }

        /** Null if it is not known what happened; then the owner has ended. */
        private QueueReply ask(Function<RowRead.Rows.Found, Decision> request) {
            try {
                return decided(request);
            } catch (IllegalStateException e) {
                // Whoever is cut off may read what its successor has changed: it starts anew.
                assertTrue(epoch < store.epoch(partition), e::toString);
                ended = true;
                return null;
            }
        }

        private QueueReply decided(Function<RowRead.Rows.Found, Decision> request) {
            RowRead.Rows.Found found = null;
            while (true) {
                switch (request.apply(found)) {
                    case Decision.Answer answer -> {
                        return settle() ? answer.reply() : null;
                    }
                    case Decision.AwaitRows await -> read();
                    case Decision.LookUp lookUp -> {
                        found = (RowRead.Rows.Found) now(new RowReader(store, partition).read(lookUp.read(), at));
                        state.loaded(lookUp.read(), found, time());
                    }
                    case Decision.Move moving -> throw new IllegalStateException("asked for by beginMove");
                }
            }
        }

        private void read() {
            for (Optional<RowRead> read = state.nextRead(time()); read.isPresent(); read = state.nextRead(time())) {
                state.loaded(read.get(), now(new RowReader(store, partition).read(read.get(), at)), time());
            }
        }

        private boolean settle() {
            try {
                if (state.hasChanges()) {
                    SealedBatch batch = state.seal();
                    at = at.later(now(store.commit(new RowBatch(partition, epoch, batch.ops()))));
                    state.durable(batch.number());
                } else {
                    now(store.confirm(partition, epoch));
                }
                return true;
            } catch (FencedException | StoreUnavailableException e) {
                ended = true;
                return false;
            }
        }

        private boolean holds() {
            return move != null && move.holds();
        }

        private void handOver(PartitionId to) {
            if (move != null) {
                return;
            }
            Decision decision = state.handOver(QueueMove.numberOf(to));
            if (decision instanceof Decision.Move) {
                target = to;
                move = new QueueMove(QueueMove.numberOf(to));
                next = move.begin();
            } else {
                answered(to, ask(found -> decision));
            }
        }

        private void step() {
            try {
                next = move.next(switch (next) {
                    case Step.ReadRefused read ->
                            new QueueMove.Result.Refused(now(store.get(partition, QueueRows.refusedKey(), at)));
                    case Step.ReadPage read -> new QueueMove.Result.Page(now(store.scan(partition, read.range(), at)));
                    case Step.ClaimTarget claim -> {
                        claimed = now(store.claim(target));
                        yield QueueMove.Result.Done.DONE;
                    }
                    case Step.ConfirmSource confirm -> {
                        now(store.confirm(partition, epoch));
                        yield QueueMove.Result.Done.DONE;
                    }
                    case Step.CommitToTarget commit -> {
                        now(store.commit(new RowBatch(target, claimed.epoch(), commit.ops())));
                        yield QueueMove.Result.Done.DONE;
                    }
                    case Step.Settle settle -> QueueMove.Result.Done.DONE;
                    case Step.Destroy destroy -> throw new IllegalStateException("was done at once");
                    case Step.Stay stay -> throw new IllegalStateException("was done at once");
                });
            } catch (FencedException | StoreUnavailableException e) {
                giveUp();
                return;
            }
            if (next instanceof Step.Destroy) {
                end(state.destroy());
            } else if (next instanceof Step.Stay stay) {
                end(state.stay(stay.number()));
            }
        }

        private void giveUp() {
            Optional<Step.Stay> stay = move.giveUp();
            if (stay.isPresent()) {
                end(state.stay(stay.get().number()));
            } else {
                move = null;
            }
        }

        private void end(Decision decision) {
            move = null;
            answered(target, ask(found -> decision));
        }
    }

    private final MemoryRowStore store = new MemoryRowStore();
    private final List<Owner> owners = new ArrayList<>();
    private final List<Asked> asked = new ArrayList<>();
    /** Until when nobody else may get a message that was put, by its text. */
    private final Map<String, Long> messages = new HashMap<>();
    /** Nobody knows whether these were put, or deleted. */
    private final Set<String> unknown = new HashSet<>();
    private Random random;
    private Entry entry;
    private int lastNumber = 1;
    private int puts;
    private int moves;
    private int refusals;
    private long nowMillis = 1_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
    void noMessageIsLostOrComesTwiceOrComesBack(long seed) {
        random = new Random(seed);
        entry = new Entry(PartitionId.parse("0.q.account-1"), Optional.empty());
        assertEquals(new QueueReply.Done(), newest(entry.partition).ask(found -> newest(entry.partition).state.initialize()));
        for (int i = 0; i < STEPS; i++) {
            nowMillis += random.nextInt(3);
            owners.removeIf(owner -> owner.ended);
            if (random.nextInt(100) == 0) {
                store.failCommitAfter(random.nextInt(3), random.nextBoolean());
            }
            switch (random.nextInt(24)) {
                case 0 -> crash();
                case 1, 2 -> askForMove();
                case 3 -> repeatAnything();
                case 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15 -> stepAnybody();
                default -> use(where());
            }
        }
        store.failCommitAfter(-1, false);
        finish();
        assertTrue(moves > 5 && refusals > 5, "seed " + seed + ": " + moves + " moves, " + refusals + " refusals");
    }

    private void crash() {
        if (random.nextInt(3) == 0 && !owners.isEmpty()) {
            owners.remove(random.nextInt(owners.size()));
        } else if (owners.size() < MAX_OWNERS) {
            // The one before is cut off and does not know.
            owners.add(new Owner(random.nextBoolean() ? entry.partition : entry.target.orElse(entry.partition)));
        }
    }

    private void askForMove() {
        if (entry.target.isEmpty()) {
            lastNumber++;
            entry = new Entry(entry.partition, Optional.of(PartitionId.parse(random.nextInt(3) + ".q.account-" + lastNumber)));
            asked.add(new Asked(entry.partition, entry.target.get()));
        }
        newest(entry.partition).handOver(entry.target.get());
    }

    private void stepAnybody() {
        List<Owner> moving = owners.stream().filter(owner -> owner.move != null).toList();
        if (!moving.isEmpty()) {
            moving.get(random.nextInt(moving.size())).step();
        }
    }

    private void repeatAnything() {
        if (!asked.isEmpty()) {
            Asked late = asked.get(random.nextInt(asked.size()));
            Owner owner = anybody(late.source);
            if (!owner.holds()) {
                owner.handOver(late.target);
            }
        }
    }

    /** As the account does. Some answers are lost, and it asks again. */
    private void answered(PartitionId target, QueueReply reply) {
        if (reply == null || random.nextInt(3) == 0 || !entry.target.equals(Optional.of(target))) {
            return;
        }
        switch (reply) {
            case QueueReply.Done done -> {
                Owner owner = newest(target);
                if (new QueueReply.Done().equals(owner.ask(found -> owner.state.initialize()))) {
                    entry = new Entry(target, Optional.empty());
                    moves++;
                }
            }
            case QueueReply.Stays stays -> {
                entry = new Entry(entry.partition, Optional.empty());
                Owner owner = newest(target);
                owner.ask(found -> owner.state.destroy());
                refusals++;
            }
            default -> throw new AssertionError("a hand-over was answered with " + reply);
        }
    }

    private PartitionId where() {
        return random.nextBoolean() ? entry.partition : entry.target.orElse(entry.partition);
    }

    private void use(PartitionId partition) {
        // Whoever is cut off finds out with the first request: that is rare, so that it goes on for a while.
        Owner owner = random.nextInt(16) == 0 ? anybody(partition) : newest(partition);
        if (owner.holds()) {
            return;
        }
        if (random.nextInt(3) == 0) {
            String text = "message " + ++puts;
            MessageDraft draft = new MessageDraft(text.getBytes(StandardCharsets.UTF_8), -1, 0);
            QueueReply reply = owner.ask(found -> owner.state.put(draft, time()));
            if (reply == null) {
                unknown.add(text);
            } else if (reply instanceof QueueReply.Enqueued) {
                messages.put(text, nowMillis);
            }
        } else if (owner.ask(found -> owner.state.receive(2, LEASE_MILLIS, time())) instanceof QueueReply.Messages received) {
            for (QueueMessage message : received.messages()) {
                received(owner, message);
            }
        }
    }

    private void received(Owner owner, QueueMessage message) {
        String text = new String(message.text(), StandardCharsets.UTF_8);
        assertTrue(unknown.contains(text) || messages.containsKey(text), () -> text + " came back");
        if (!unknown.contains(text)) {
            assertFalse(messages.get(text) > nowMillis, () -> text + " has two readers");
            messages.put(text, nowMillis + LEASE_MILLIS);
        }
        if (random.nextBoolean()) {
            QueueReply reply = owner.ask(found -> owner.state.delete(message.messageId(), message.popReceipt(), found, time()));
            if (reply == null) {
                unknown.add(text);
            } else if (reply instanceof QueueReply.Done) {
                messages.remove(text);
                unknown.remove(text);
            }
        }
    }

    /** Lets the last move end, and looks at what is there. */
    private void finish() {
        owners.clear();
        while (entry.target.isPresent()) {
            askForMove();
            Owner owner = newest(entry.partition);
            while (owner.move != null) {
                owner.step();
            }
        }
        nowMillis += LEASE_MILLIS;
        Owner owner = newest(entry.partition);
        Set<String> left = new HashSet<>();
        while (owner.ask(found -> owner.state.receive(2, 1_000_000, time())) instanceof QueueReply.Messages received
                && !received.messages().isEmpty()) {
            for (QueueMessage message : received.messages()) {
                assertTrue(left.add(new String(message.text(), StandardCharsets.UTF_8)));
            }
        }
        left.removeAll(unknown);
        messages.keySet().removeAll(unknown);
        assertEquals(messages.keySet(), left);
    }

    /** The partition's present owner, or a new one. */
    private Owner newest(PartitionId partition) {
        return owners.stream().filter(owner -> !owner.ended && owner.partition.equals(partition))
                .filter(owner -> owner.epoch == store.epoch(partition)).findFirst().orElseGet(() -> {
                    Owner owner = new Owner(partition);
                    owners.add(owner);
                    return owner;
                });
    }

    /** One of those who believe that they are the partition's owner. */
    private Owner anybody(PartitionId partition) {
        List<Owner> all = owners.stream().filter(owner -> !owner.ended && owner.partition.equals(partition)).toList();
        return all.isEmpty() ? newest(partition) : all.get(random.nextInt(all.size()));
    }

    private QueueTime time() {
        return QueueDriver.at(nowMillis);
    }

    private static <T> T now(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw (RuntimeException) Failures.cause(e);
        }
    }
}
