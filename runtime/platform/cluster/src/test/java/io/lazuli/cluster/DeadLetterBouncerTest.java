package io.lazuli.cluster;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.queue.QueueCommand;
import io.lazuli.storage.partition.queue.QueueReply;
import io.lazuli.storage.partition.queue.QueueRequest;
import java.time.Duration;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeadLetterBouncerTest {

    /** For one try: the subscription comes into force at some time after the start. */
    private static final Duration PATIENCE = Duration.ofMillis(100);

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<QueueReply> asker = kit.createTestProbe(QueueReply.class);
    private final QueueRequest request = new QueueRequest.Destroy("0.q.some", asker.getRef());

    @AfterEach
    void end() {
        kit.shutdownTestKit();
    }

    @Test
    void aRequestThatCannotBeDeliveredIsAnsweredAsBusy() {
        kit.spawn(DeadLetterBouncer.create());
        var stopped = kit.spawn(Behaviors.<QueueCommand>stopped());
        awaitBusy(() -> stopped.tell(request));
    }

    @Test
    void soIsOneForWhichAFullBufferHadNoRoom() {
        kit.spawn(DeadLetterBouncer.create());
        ActorRef deadLetters = Adapter.toClassic(kit.system()).deadLetters();
        awaitBusy(() -> deadLetters.tell(new Dropped(request, "full", deadLetters, deadLetters), deadLetters));
    }

    private void awaitBusy(Runnable send) {
        asker.awaitAssert(() -> {
            send.run();
            return asker.expectMessage(PATIENCE, new QueueReply.Refused(StorageErrorCode.SERVER_BUSY, true));
        });
    }
}
