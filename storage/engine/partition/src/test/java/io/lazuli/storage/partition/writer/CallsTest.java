package io.lazuli.storage.partition.writer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.partition.ActorTest;
import io.lazuli.storage.partition.GoldenFile;
import io.lazuli.storage.partition.writer.Calls.Kept;
import io.lazuli.storage.store.RowOp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Test;

class CallsTest extends ActorTest {

    private static final CallRows ROWS = new CallRows(CallRows.OF_TURNS, (byte) 'a');

    private final AtomicLong nowNanos = new AtomicLong(1);
    private final Calls<String> calls = calls(nowNanos::get);
    private final TestProbe<String> probe = kit.createTestProbe();

    /** Answers are kept as they are, except "refused". */
    static Calls<String> calls(LongSupplier nanos) {
        return calls(CallRows.Found.NOTHING, nanos);
    }

    private static Calls<String> calls(CallRows.Found found, LongSupplier nanos) {
        return new Calls<>(new Calls.Format<>() {
            @Override
            public byte[] encode(String answer) {
                return answer.equals("refused") ? null : answer.getBytes(StandardCharsets.UTF_8);
            }

            @Override
            public String decode(byte[] kept) {
                return new String(kept, StandardCharsets.UTF_8);
            }
        }, ROWS, found, nanos);
    }

    @Test
    void aCallIsRecognisedWhileItIsUnderWayAndOnceItsAnswerIsDurable() {
        assertFalse(calls.isRepeated(7, probe.ref()));
        calls.begin(7, probe.ref());
        TestProbe<String> last = kit.createTestProbe();
        assertTrue(calls.isRepeated(7, last.ref()));
        calls.settled(List.of(calls.keep(7, "done")));
        calls.answer(7, probe.ref(), "done");
        assertEquals("done", last.receiveMessage());
        assertTrue(calls.isRepeated(7, probe.ref()));
        assertEquals("done", probe.receiveMessage());
    }

    @Test
    void whatWasRefusedIsDecidedAnew() {
        calls.begin(7, probe.ref());
        assertNull(calls.keep(7, "refused"));
        calls.answer(7, probe.ref(), "refused");
        assertFalse(calls.isRepeated(7, probe.ref()));
    }

    @Test
    void requestsWithoutANameAreAllDifferent() {
        calls.begin(0, probe.ref());
        assertFalse(calls.isRepeated(0, probe.ref()));
        assertNull(calls.keep(0, "done"));
    }

    @Test
    void answersAreKeptForAWhileAndNotTooMany() {
        calls.settled(LongStream.rangeClosed(1, Calls.MAX_ANSWERS + 1).mapToObj(call -> calls.keep(call, "done")).toList());
        assertFalse(calls.isRepeated(1, probe.ref()));
        assertTrue(calls.isRepeated(2, probe.ref()));
        nowNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(Calls.MAX_AGE_MILLIS) + 1);
        calls.settled(List.of());
        assertFalse(calls.isRepeated(Calls.MAX_ANSWERS, probe.ref()));
        assertNull(calls.keep(1, "x".repeat(Calls.MAX_ANSWER_BYTES + 1)));
    }

    @Test
    void largeAnswersAreForgottenByTheirBytes() {
        String large = "x".repeat(Calls.MAX_ANSWER_BYTES);
        int room = Calls.MAX_ANSWERS_BYTES / CallRows.bytesOf(calls.keep(1, large));
        for (long call = 1; call <= room; call++) {
            calls.settled(List.of(calls.keep(call, large)));
            calls.settled(List.of(calls.keep(call, large)));
        }
        assertTrue(calls.isRepeated(1, probe.ref()));
        calls.settled(List.of(calls.keep(room + 1, large)));
        assertFalse(calls.isRepeated(1, probe.ref()));
        assertTrue(calls.isRepeated(2, probe.ref()));
    }

    @Test
    void aSuccessorKnowsTheAnswersOfTheLastTurnsAndGoesOnBehindThem() {
        List<Optional<byte[]>> ring = new ArrayList<>();
        for (int i = 0; i < CallRows.OF_TURNS; i++) {
            ring.add(Optional.empty());
        }
        assertEquals(0, CallRows.decode(ring).nextRow());
        for (long turn = 0; turn < CallRows.OF_TURNS + 3; turn++) {
            RowOp.Put put = row(calls.with(List.of(), List.of(calls.keep(turn + 100, "answer " + turn))));
            ring.set(put.key()[1], Optional.of(put.value()));
        }
        CallRows.Found found = CallRows.decode(ring);
        assertEquals(CallRows.OF_TURNS + 3, found.nextRow());
        assertEquals(LongStream.range(103, 103 + CallRows.OF_TURNS).boxed().toList(),
                found.answers().stream().map(Kept::call).toList());
        Calls<String> successor = calls(found, nowNanos::get);
        assertFalse(successor.isRepeated(102, probe.ref()));
        assertTrue(successor.isRepeated(103, probe.ref()));
        assertEquals("answer 3", probe.receiveMessage());
        assertArrayEquals(new byte[] {'a', 3}, row(successor.with(List.of(), found.answers().subList(0, 1))).key());
    }

    @Test
    void rowsKeepTheirFormat() {
        List<RowOp> batch = calls.with(List.of(), List.of(calls.keep(-2, "one"), calls.keep(3, "")));
        new GoldenFile("call-rows.txt").add("key", row(batch).key()).add("value", row(batch).value()).check();
    }

    private static RowOp.Put row(List<RowOp> batch) {
        return (RowOp.Put) batch.getFirst();
    }
}
