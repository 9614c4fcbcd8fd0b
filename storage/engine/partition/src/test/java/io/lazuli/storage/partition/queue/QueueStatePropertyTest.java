package io.lazuli.storage.partition.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.queue.QueueModel.Message;
import io.lazuli.storage.partition.queue.QueueService.MessageDraft;
import io.lazuli.storage.partition.queue.QueueService.QueueMessage;
import io.lazuli.testsupport.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Random requests, time, commits, reads that come back late, crashes: whatever happens, the queue answers as the model does,
 * and after a crash as the model did at the last durable batch. Windows are tiny, so that everything is let go and read again. In every other run
 * the date jumps ahead and is set right again, or is right after all: nothing that expired by a jump may be lost before.
 */
class QueueStatePropertyTest {

    private static final QueueLimits TINY = new QueueLimits(8, 600, 16, 3, 1 << 20, 3, 50);
    private static final int RUNS = 400;
    private static final int STEPS = 400;
    private static final int MAX_COUNT = 3;
    private static final long HOUR_MILLIS = 3_600_000;

    @Test
    void answersAsTheModelDoes() {
        long firstSeed = TestSeed.get();
        for (int run = 0; run < RUNS; run++) {
            long seed = firstSeed + run;
            try {
                new Run(seed).go();
            } catch (RuntimeException | Error e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static final class Run {

        private final Random random;
        private final QueueDriver queue;
        private final Deque<QueueModel> atSeals = new ArrayDeque<>();
        private final List<String[]> receipts = new ArrayList<>();
        private QueueModel model = new QueueModel();
        private QueueModel durable = new QueueModel();
        private final boolean jumps;
        private long nowMillis = 1_000_000;
        /** How far the date is ahead of the order of time, now and before the last jump. */
        private long aheadMillis;
        private long rightAheadMillis;
        private long heldAtMillis = Long.MAX_VALUE;
        private long steadySinceMillis;

        Run(long seed) {
            random = new Random(seed);
            // Not from the generator: its first numbers are alike for seeds that follow one another.
            jumps = seed % 2 == 0;
            queue = new QueueDriver(TINY, random::nextLong);
        }

        void go() {
            for (int step = 0; step < STEPS; step++) {
                switch (random.nextInt(21)) {
                    case 0, 1, 2, 3, 4 -> put();
                    case 5, 6, 7 -> receive();
                    case 8 -> peek();
                    case 9, 10, 11 -> delete();
                    case 12 -> update();
                    case 13 -> occasionally(20, this::clear);
                    case 14 -> nowMillis += random.nextInt(30);
                    case 15, 16 -> commit();
                    case 17 -> read();
                    case 18 -> count();
                    case 19 -> occasionally(3, this::jump);
                    default -> occasionally(4, this::crash);
                }
            }
            crash();
            drain();
        }

        private long date() {
            return nowMillis + aheadMillis;
        }

        private QueueTime now() {
            return new QueueTime(nowMillis, date(), Math.min(date(), heldAtMillis), steadySinceMillis);
        }

        private void jump() {
            if (!jumps) {
                return;
            }
            if (aheadMillis == rightAheadMillis) {
                heldAtMillis = Math.min(date(), heldAtMillis);
                aheadMillis += 50 + random.nextInt(200);
                steadySinceMillis = date();
            } else if (random.nextInt(3) > 0) {
                aheadMillis = rightAheadMillis;
                steadySinceMillis = date();
            } else {
                settle();
            }
        }

        private void settle() {
            rightAheadMillis = aheadMillis;
            heldAtMillis = Long.MAX_VALUE;
        }

        private void put() {
            String text = "text " + random.nextInt(1_000_000) + "x".repeat(random.nextInt(60));
            boolean dateIsWrong = aheadMillis != rightAheadMillis;
            long timeToLiveMillis = dateIsWrong || random.nextInt(3) > 0 ? -1 : 1 + random.nextInt(100);
            long visibilityTimeoutMillis = random.nextInt(4) > 0 ? 0 : random.nextInt(50);
            MessageDraft draft = new MessageDraft(text.getBytes(StandardCharsets.UTF_8), timeToLiveMillis, visibilityTimeoutMillis);
            var put = ((QueueReply.Enqueued) queue.ask(() -> queue.state.put(draft, now()), now())).message();
            assertEquals(date(), put.insertedAtMillis());
            assertEquals(date() + visibilityTimeoutMillis, put.nextVisibleAtMillis());
            model.put(put.messageId(), put.popReceipt(), nowMillis, date(), timeToLiveMillis, visibilityTimeoutMillis, text);
            receipts.add(new String[] {put.messageId(), put.popReceipt()});
        }

        private void receive() {
            int count = 1 + random.nextInt(MAX_COUNT);
            long visibilityTimeoutMillis = random.nextInt(60);
            List<QueueMessage> received = messages(queue.ask(
                    () -> queue.state.receive(count, visibilityTimeoutMillis, now()), now()));
            List<Message> expected = expected(count, received);
            for (int i = 0; i < expected.size(); i++) {
                Message message = expected.get(i);
                message.dequeueCount++;
                message.visibleAtMillis = nowMillis + visibilityTimeoutMillis;
                message.receipt = received.get(i).popReceipt();
                assertEquals(message.dequeueCount, received.get(i).dequeueCount());
                assertEquals(date() + visibilityTimeoutMillis, received.get(i).nextVisibleAtMillis());
                receipts.add(new String[] {message.id, message.receipt});
            }
        }

        private void peek() {
            int count = 1 + random.nextInt(MAX_COUNT);
            List<QueueMessage> peeked = messages(queue.ask(() -> queue.state.peek(count, now()), now()));
            List<Message> expected = expected(count, peeked);
            for (int i = 0; i < expected.size(); i++) {
                assertEquals(expected.get(i).dequeueCount, peeked.get(i).dequeueCount());
            }
        }

        private void delete() {
            anyReceipt().ifPresent(receipt -> {
                QueueReply reply = queue.ask(found -> queue.state.delete(receipt[0], receipt[1], found, now()),
                        this::meanwhile, now());
                var refusal = model.refusal(receipt[0], receipt[1], date());
                assertEquals(refusal.<QueueReply>map(QueueReply.Refused::new).orElse(new QueueReply.Done()), reply);
                if (refusal.isEmpty()) {
                    model.delete(receipt[0]);
                }
            });
        }

        private void update() {
            anyReceipt().ifPresent(receipt -> {
                String text = random.nextBoolean() ? null : "updated " + random.nextInt(1_000_000);
                byte[] bytes = text == null ? null : text.getBytes(StandardCharsets.UTF_8);
                long visibilityTimeoutMillis = random.nextInt(50);
                QueueReply reply = queue.ask(found -> queue.state.update(
                        receipt[0], receipt[1], bytes, visibilityTimeoutMillis, false, found, now()), this::meanwhile, now());
                var refusal = model.refusal(receipt[0], receipt[1], date());
                if (refusal.isPresent()) {
                    assertEquals(new QueueReply.Refused(refusal.get()), reply);
                    return;
                }
                Message message = model.find(receipt[0], date()).orElseThrow();
                if (date() + visibilityTimeoutMillis > message.expiresAtMillis) {
                    assertEquals(new QueueReply.Refused(StorageErrorCode.OUT_OF_RANGE_QUERY_PARAMETER_VALUE), reply);
                    return;
                }
                message.receipt = ((QueueReply.Updated) reply).message().popReceipt();
                message.visibleAtMillis = nowMillis + visibilityTimeoutMillis;
                message.text = text == null ? message.text : text;
                receipts.add(new String[] {message.id, message.receipt});
            });
        }

        private void clear() {
            assertEquals(new QueueReply.Done(), queue.ask(() -> queue.state.clear(), now()));
            model.clear();
        }

        private void count() {
            long counted = ((QueueReply.Counted) queue.ask(() -> queue.state.count(), now())).messageCount();
            int alive = model.alive(new ArrayList<>(), date());
            assertTrue(alive <= counted && counted <= model.all(), alive + " <= " + counted + " <= " + model.all());
        }

        /** Another request that is decided while a look-up is under way. */
        private void meanwhile() {
            switch (random.nextInt(6)) {
                case 0 -> receive();
                case 1 -> put();
                case 2 -> occasionally(10, this::clear);
                default -> { }
            }
        }

        private void commit() {
            if (random.nextBoolean() && queue.state.hasChanges()) {
                queue.seal();
                atSeals.add(model.copy());
            } else if (!queue.sealed.isEmpty()) {
                queue.makeOldestDurable();
                durable = atSeals.remove();
            }
        }

        private void read() {
            if (random.nextBoolean()) {
                queue.begin(now());
                occasionally(2, () -> queue.beginSweep(now()));
            } else if (queue.readsUnderWay() > 0) {
                queue.deliver(random.nextInt(queue.readsUnderWay()), now());
            }
        }

        private void crash() {
            queue.restart();
            atSeals.clear();
            model = durable.copy();
        }

        private void drain() {
            queue.settle(now());
            settle();
            nowMillis += jumps ? 2 * HOUR_MILLIS : 100;
            while (!model.visible(MAX_COUNT, nowMillis, date()).isEmpty()) {
                long visibilityTimeoutMillis = 10 * HOUR_MILLIS;
                List<QueueMessage> received = messages(queue.ask(
                        () -> queue.state.receive(MAX_COUNT, visibilityTimeoutMillis, now()), now()));
                expected(MAX_COUNT, received);
                received.forEach(message -> {
                    assertEquals(new QueueReply.Done(), queue.ask(
                            found -> queue.state.delete(message.messageId(), message.popReceipt(), found, now()), () -> { }, now()));
                    model.delete(message.messageId());
                });
                queue.settle(now());
            }
            assertEquals(List.of(), messages(queue.ask(() -> queue.state.receive(1, 0, now()), now())));
            for (int page = 0; page < 1000; page++) {
                nowMillis += TINY.sweepIntervalMillis();
                queue.beginSweep(now());
                queue.settle(now());
            }
            assertEquals(new QueueReply.Counted(0), queue.ask(() -> queue.state.count(), now()));
            assertEquals(2, queue.rows.size(), "only header and progress are left");
        }

        private Optional<String[]> anyReceipt() {
            if (receipts.isEmpty()) {
                return Optional.empty();
            }
            int newest = receipts.size() - 1;
            String[] receipt = receipts.get(random.nextBoolean() ? Math.max(0, newest - random.nextInt(6)) : random.nextInt(receipts.size()));
            return switch (random.nextInt(20)) {
                case 0 -> Optional.of(new String[] {receipt[0], "nonsense"});
                case 1 -> Optional.of(new String[] {receipt[0], receipts.get(random.nextInt(receipts.size()))[1]});
                case 2 -> Optional.of(new String[] {new MessageId(1 + random.nextInt(50), random.nextLong()).text(), receipt[1]});
                default -> Optional.of(receipt);
            };
        }

        private void occasionally(int oneIn, Runnable action) {
            if (random.nextInt(oneIn) == 0) {
                action.run();
            }
        }

        private static List<QueueMessage> messages(QueueReply reply) {
            return ((QueueReply.Messages) reply).messages();
        }

        /**
         * What the model says to a result, in its order. If the date jumps, messages that were never received and others may come in another order
         * than they would otherwise.
         */
        private List<Message> expected(int count, List<QueueMessage> actual) {
            List<Message> expected = model.visible(count, nowMillis, date());
            if (jumps) {
                List<Message> all = model.visible(Integer.MAX_VALUE, nowMillis, date());
                assertEquals(expected.size(), actual.size());
                expected = actual.stream()
                        .map(one -> all.stream().filter(message -> message.id.equals(one.messageId())).findAny().orElseThrow())
                        .toList();
            }
            compare(expected, actual);
            return expected;
        }

        private static void compare(List<Message> expected, List<QueueMessage> actual) {
            assertEquals(expected.stream().map(message -> message.id + " " + message.text).toList(),
                    actual.stream().map(message -> message.messageId() + " " + new String(message.text(), StandardCharsets.UTF_8)).toList());
            for (int i = 0; i < expected.size(); i++) {
                assertEquals(expected.get(i).insertedAtMillis, actual.get(i).insertedAtMillis());
            }
        }
    }
}
