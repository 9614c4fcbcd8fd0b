package io.lazuli.storage.partition.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.partition.queue.QueueService.QueueMessage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LastReceivedTest {

    private static final QueueReply NONE = new QueueReply.Messages(List.of());

    private final LastReceived received = new LastReceived();

    @Test
    void messagesAreToldOnceMoreForAWhile() {
        QueueReply answer = messages(10);
        received.add(7, answer, 0);
        received.add(0, answer, 0);
        assertEquals(answer, received.answer(7, NONE));
        assertEquals(NONE, received.answer(0, NONE));
        received.forget(TimeUnit.MILLISECONDS.toNanos(LastReceived.MAX_AGE_MILLIS) + 1);
        assertEquals(NONE, received.answer(7, NONE));
    }

    @Test
    void theEldestAreForgottenWhenThereAreTooMany() {
        QueueReply answer = messages(LastReceived.MAX_BYTES / 3);
        for (long call = 1; call <= 3; call++) {
            received.add(call, answer, 0);
        }
        assertEquals(NONE, received.answer(1, NONE));
        assertEquals(answer, received.answer(2, NONE));
        received.add(4, messages(LastReceived.MAX_BYTES), 0);
        assertEquals(NONE, received.answer(3, NONE));
        assertEquals(NONE, received.answer(4, NONE));
    }

    private static QueueReply messages(int textBytes) {
        return new QueueReply.Messages(List.of(new QueueMessage("id", "receipt", 0, 1, 0, 1, new byte[textBytes])));
    }
}
