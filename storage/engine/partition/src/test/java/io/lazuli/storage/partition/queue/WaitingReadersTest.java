package io.lazuli.storage.partition.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.partition.ActorTest;
import io.lazuli.storage.partition.queue.QueueService.QueueMessage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Test;

class WaitingReadersTest extends ActorTest {

    private static final QueueReply NONE = new QueueReply.Messages(List.of());
    private static final QueueMessage FIRST = message("1");
    private static final QueueMessage SECOND = message("2");

    private final WaitingReaders readers = new WaitingReaders();
    private final TestProbe<QueueReply> eager = kit.createTestProbe();
    private final TestProbe<QueueReply> other = kit.createTestProbe();

    @Test
    void aReaderThatAsksAgainWaitsOnceAndKeepsItsPlace() {
        join(eager);
        join(other);
        join(eager);
        readers.tell(List.of(FIRST, SECOND), 0);
        assertEquals(new QueueReply.Messages(List.of(FIRST)), eager.receiveMessage());
        assertEquals(new QueueReply.Messages(List.of(SECOND)), other.receiveMessage());
        assertTrue(readers.isEmpty());
    }

    @Test
    void whoHasWaitedLongEnoughHearsThatThereIsNothing() {
        join(eager);
        readers.endOverdue(TimeUnit.MILLISECONDS.toNanos(10) - 1);
        assertFalse(readers.isEmpty());
        readers.endOverdue(TimeUnit.MILLISECONDS.toNanos(10));
        assertEquals(NONE, eager.receiveMessage());
        assertTrue(readers.isEmpty());
    }

    private void join(TestProbe<QueueReply> reader) {
        assertTrue(readers.join(new QueueRequest.Peek("1.q.account-7", 1, reader.ref(), 10), NONE, 0));
    }

    private static QueueMessage message(String id) {
        return new QueueMessage(id, "receipt", 0, 1, 0, 0, new byte[0]);
    }
}
