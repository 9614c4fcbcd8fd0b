package io.lazuli.storage.partition.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.ActorTest;
import io.lazuli.storage.partition.queue.QueueReply;
import io.lazuli.storage.partition.queue.QueueRequest;
import io.lazuli.storage.partition.queue.QueueService.MessageDraft;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.UniqueAddress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PartitionCallerTest extends ActorTest {

    private static final UniqueAddress A = new UniqueAddress(new Address("pekko", "lazuli", "a", 1), 1);
    private static final UniqueAddress B = new UniqueAddress(new Address("pekko", "lazuli", "b", 1), 2);
    private static final Duration LONG = Duration.ofMinutes(5);

    private volatile Set<UniqueAddress> nodes = Set.of(A, B);
    private TestProbe<QueueRequest> partition;
    private PartitionCaller caller;

    @BeforeEach
    void begin() {
        partition = kit.createTestProbe();
        caller = new PartitionCaller(kit.system(), () -> Map.of(1, A), () -> new StorageNodes(nodes, nodes), 7);
    }

    @Test
    void whatWaitsForANodeThatIsGoneIsSentAgainAndAnsweredLate() {
        CompletableFuture<QueueReply> answer = put(7, LONG);
        QueueRequest first = partition.receiveMessage();
        nodes = Set.of(B);
        QueueRequest second = partition.receiveMessage();
        assertEquals(first, second);
        assertFalse(answer.isDone());
        second.replyTo().tell(new QueueReply.Done());
        assertEquals(new QueueReply.Done(), answer.join());
    }

    @Test
    void whatCannotBeLookedAtOnceIsLookedAtAgain() {
        AtomicInteger looks = new AtomicInteger();
        caller = new PartitionCaller(kit.system(), () -> Map.of(1, A), () -> {
            if (looks.getAndIncrement() == 0) {
                throw new IllegalStateException("not now");
            }
            return new StorageNodes(nodes, nodes);
        }, 7);
        put(7, LONG);
        QueueRequest first = partition.receiveMessage();
        await(() -> assertTrue(looks.get() > 2));
        nodes = Set.of(B);
        assertEquals(first, partition.receiveMessage());
    }

    @Test
    void aRefusalThatPassesIsFollowedByAnotherTryOfTheSameCall() {
        CompletableFuture<QueueReply> answer = put(7, LONG);
        refuse(StorageErrorCode.SERVER_BUSY, true);
        refuse(StorageErrorCode.OPERATION_TIMED_OUT, true);
        refuse(StorageErrorCode.SERVER_BUSY, false);
        QueueRequest last = partition.receiveMessage();
        assertEquals(7, last.call());
        last.replyTo().tell(new QueueReply.Done());
        assertEquals(new QueueReply.Done(), answer.join());
    }

    @Test
    void anOverloadedPartitionIsHeardAtOnce() {
        CompletableFuture<QueueReply> answer = put(7, LONG);
        refuse(StorageErrorCode.SERVER_BUSY, false);
        assertEquals(new QueueReply.Refused(StorageErrorCode.SERVER_BUSY), answer.join());
    }

    @Test
    void onlySoManyRequestsWaitForPartitionsThatAreAway() {
        QueueReply away = new QueueReply.Refused(StorageErrorCode.SERVER_BUSY, true);
        ActorRef<QueueRequest> moving = kit.spawn(Behaviors.receiveMessage(request -> {
            request.replyTo().tell(away);
            return Behaviors.same();
        }));
        CompletableFuture<?>[] answers = IntStream.rangeClosed(0, PartitionCaller.MAX_REPEATED)
                .mapToObj(call -> put(moving, call + 1, LONG)).toArray(CompletableFuture[]::new);
        assertEquals(away, CompletableFuture.anyOf(answers).join());
        assertEquals(1, Stream.of(answers).filter(CompletableFuture::isDone).count());
    }

    @Test
    void onlySoManyRequestsWaitForAPartitionThatSaysNothing() {
        for (int call = 1; call <= SilentGroups.MAX_WAITING; call++) {
            put(call, LONG);
        }
        await(() -> {
            CompletableFuture<QueueReply> late = put(0, LONG);
            assertTrue(late.isDone());
            StorageException refusal = assertInstanceOf(
                    StorageException.class, assertThrows(CompletionException.class, late::join).getCause());
            assertEquals(StorageErrorCode.SERVER_BUSY, refusal.error());
        });
    }

    @Test
    void whatMayHaveBeenDoneIsNeverCalledNotDone() {
        AtomicInteger tries = new AtomicInteger();
        ActorRef<QueueRequest> failing = kit.spawn(Behaviors.receiveMessage(request -> {
            boolean first = tries.getAndIncrement() == 0;
            request.replyTo().tell(new QueueReply.Refused(
                    first ? StorageErrorCode.OPERATION_TIMED_OUT : StorageErrorCode.SERVER_BUSY, true));
            return Behaviors.same();
        }));
        CompletableFuture<QueueReply> answer = put(failing, 7, Duration.ofMillis(200));
        assertInstanceOf(TimeoutException.class, assertThrows(CompletionException.class, answer::join).getCause());
    }

    private CompletableFuture<QueueReply> put(long call, Duration timeout) {
        return put(partition.ref(), call, timeout);
    }

    private CompletableFuture<QueueReply> put(ActorRef<QueueRequest> target, long call, Duration timeout) {
        MessageDraft draft = new MessageDraft(new byte[1], -1, 0);
        return caller.<QueueRequest, QueueReply>ask(
                target, replyTo -> new QueueRequest.Put("1.q.account-7", draft, replyTo, call), timeout);
    }

    private void refuse(StorageErrorCode error, boolean askAgain) {
        partition.receiveMessage().replyTo().tell(new QueueReply.Refused(error, askAgain));
    }
}
