package io.lazuli.host.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleQueue.Message;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.delivery.QueueOptions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test plays the queue: it sees each call and answers it. Leases follow a time that the test sets. */
@Timeout(120)
class QueueReceiverTest {

    private static final QueueOptions OPTIONS = new QueueOptions("mail", 2, 3, false, 1_000, 6_000);
    private static final RoleStorageException STALE = new RoleStorageException(400, "PopReceiptMismatch", "stale", null);

    private record Call(String text, CompletableFuture<Object> answer) {}

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger heartbeats = new AtomicInteger();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> givenUp = new CompletableFuture<>();
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore finish = new Semaphore(0);
    private volatile QueueRole handler = (message, context) -> finish.acquire();
    private volatile boolean hung;
    private final Delivery.Setup setup = new Delivery.Setup((message, context) -> {
        begun.release();
        handler.onMessage(message, context);
    }, OPTIONS, context(), queue(), supervision(), nanos::get, new LoggedFailures());
    private final QueueReceiver receiver = new QueueReceiver(setup, Duration.ofMinutes(5));
    private Thread thread;

    @AfterEach
    @Timeout(60)
    void nothingElseWasAsked() throws InterruptedException {
        thread.join();
        assertEquals(List.of(), List.copyOf(calls));
    }

    @Test
    void aDeleteWaitsForTheReceiptOfARenewal() throws InterruptedException {
        Delivery delivery = deliver(1);
        tickAt(delivery, 2);
        CompletableFuture<Object> renewal = expect("hide a PT6S");
        tickAt(delivery, 3);
        finish.release();
        while (finish.availablePermits() > 0 || thread.getState() != Thread.State.WAITING) {
            Thread.yield();
        }
        renewal.complete(message("b", 1));
        expect("delete b").complete(true);
    }

    @Test
    void aHandlerIsInterruptedBeforeItsMessageReappearsAndIsNotBlamed() throws InterruptedException {
        Delivery delivery = deliver(3);
        tickAt(delivery, 2);
        expect("hide a PT6S").complete(STALE);
        tickAt(delivery, 5);
        expect("release a PT0S").complete(STALE);
    }

    @Test
    void aHandlerThatIgnoresTheLossOfItsLeaseEndsTheInstance() throws InterruptedException {
        handler = (message, context) -> finish.acquireUninterruptibly();
        Delivery delivery = deliver(1);
        for (int i = 0; i < MessageLease.TICKS / 6; i++) {
            tickAt(delivery, 5);
        }
        givenUp.join();
        finish.release();
        expect("release a PT0S").complete(null);
    }

    @Test
    void aMessageThatArrivesLateIsNotBegun() throws InterruptedException {
        nanos.set(TimeUnit.SECONDS.toNanos(4));
        thread = Thread.startVirtualThread(new Delivery(setup, message("a", 1), 0, setup.queue()::delete)::run);
        expect("release a PT0S").complete(null);
        assertEquals(0, begun.availablePermits());
    }

    @Test
    void aMessageStaysIfThePoisonQueueDoesNotTakeIt() throws InterruptedException {
        handler = (message, context) -> {
            throw new AssertionError("bad");
        };
        deliver(3);
        expect("putPoison text java.lang.AssertionError: bad").complete(new RoleStorageException(503, "", "busy", null));
    }

    @Test
    void whatIsReceivedDuringAStopIsGivenBackUncounted() throws InterruptedException {
        CompletableFuture<Object> receive = start();
        stopped.complete(null);
        receive.complete(List.of(message("a", 1)));
        expect("release a PT0S").complete(null);
    }

    @Test
    void onlyFreeHandlersGetMessagesAndLeasesAreRenewed() throws InterruptedException {
        start().complete(List.of(message("a", 1), message("a", 1)));
        begun.acquire(2);
        finish.release();
        expect("deleteAndReceive [a] 1 PT6S").complete(new MessageSource.Turnover(List.of(message("a", 1)), List.of()));
        CompletableFuture<Object> wait = expect("awaitMessage PT10S");
        nanos.set(TimeUnit.SECONDS.toNanos(3));
        expect("hide a PT6S").complete(message("b", 1));
        stopped.complete(null);
        wait.complete(false);
        expect("release b PT0S").complete(null);
    }

    @Test
    void whatAReceiveHasNotDeletedIsDeletedBeforeItsHandlerGoesOn() throws InterruptedException {
        start().complete(List.of(message("a", 1), message("a", 1)));
        begun.acquire(2);
        finish.release();
        expect("deleteAndReceive [a] 1 PT6S").complete(new MessageSource.Turnover(List.of(), List.of(message("a", 1))));
        CompletableFuture<Object> delete = expect("delete a");
        assertEquals(0, begun.availablePermits());
        delete.complete(true);
        begun.acquire();
        stopped.complete(null);
        expect("release a PT0S").complete(null);
        expect("release a PT0S").complete(null);
    }

    @Test
    void aFinishedMessageDoesNotWaitLongForAReceiveThatHangs() throws InterruptedException {
        HandlerSlots slots = new HandlerSlots(1, Duration.ofMillis(1));
        slots.setBacklog(true);
        thread = Thread.startVirtualThread(() -> slots.delete(message("a", 1), setup.queue()::delete));
        expect("delete a").complete(true);
        assertEquals(List.of(), slots.takeFinished(1));
    }

    @Test
    void withoutABacklogAMessageIsDeletedAtOnce() throws InterruptedException {
        start().complete(List.of(message("a", 1)));
        CompletableFuture<Object> wait = expect("awaitMessage PT10S");
        finish.release();
        expect("delete a").complete(true);
        stopped.complete(null);
        wait.complete(false);
    }

    @Test
    void handlersThatFinishTogetherWaitForATurnOrAReceive() throws InterruptedException {
        HandlerSlots slots = new HandlerSlots(0, Duration.ofMinutes(5));
        List<CompletableFuture<Object>> deletes = new ArrayList<>();
        while (deletes.size() < HandlerSlots.MAX_DELETING_ALONE) {
            Thread.startVirtualThread(() -> slots.delete(message("a", 1), setup.queue()::delete));
            deletes.add(expect("delete a"));
        }
        thread = Thread.startVirtualThread(() -> slots.delete(message("b", 1), setup.queue()::delete));
        slots.awaitAny();
        slots.takeFinished(1).getFirst().deleted().complete(true);
        thread.join();

        thread = Thread.startVirtualThread(() -> slots.delete(message("c", 1), setup.queue()::delete));
        slots.awaitAny();
        assertEquals(List.of(), List.copyOf(calls));
        deletes.forEach(delete -> delete.complete(true));
        expect("delete c").complete(true);
    }

    @Test
    void anIdleRoleHasHeartbeatsAndAHungHandlerUsesAnAttempt() throws InterruptedException {
        receiver.beat();
        assertEquals(1, heartbeats.get());
        start().complete(List.of(message("a", 2)));
        begun.acquire();
        int before;
        do {
            before = heartbeats.get();
            receiver.beat();
        } while (heartbeats.get() > before && !Thread.currentThread().isInterrupted());
        hung = true;
        stopWhileIdle();
        expect("hide a PT2S").complete(null);
    }

    @Test
    void afterACrashLastAttemptsRunApart() throws InterruptedException {
        start().complete(List.of(message("a", 3), message("b", 3)));
        CompletableFuture<Object> release = expect("release b PT1S");
        assertEquals(0, begun.availablePermits());
        stopped.complete(null);
        release.complete(null);
        expect("release a PT0S").complete(null);
    }

    @Test
    void aDeletedQueueIsCreatedAgain() throws InterruptedException {
        RoleStorageException gone = new RoleStorageException(404, "QueueNotFound", "gone", null);
        start().complete(gone);
        expect("awaitMessage PT0S").complete(gone);
        expect("createIfAbsent").complete(null);
        expect("receive 2 PT6S").complete(List.of());
        stopWhileIdle();
    }

    private void stopWhileIdle() throws InterruptedException {
        CompletableFuture<Object> wait = expect("awaitMessage PT10S");
        stopped.complete(null);
        wait.complete(false);
    }

    private CompletableFuture<Object> start() throws InterruptedException {
        thread = Thread.startVirtualThread(() -> Assertions.assertDoesNotThrow(() -> {
            receiver.run();
            receiver.drain(Duration.ZERO);
        }));
        return expect("receive 2 PT6S");
    }

    private Delivery deliver(int attempt) throws InterruptedException {
        Delivery delivery = new Delivery(setup, message("a", attempt), 0, setup.queue()::delete);
        thread = Thread.ofPlatform().daemon().start(delivery::run);
        begun.acquire();
        return delivery;
    }

    private void tickAt(Delivery delivery, int seconds) {
        nanos.set(TimeUnit.SECONDS.toNanos(seconds));
        delivery.tick();
    }

    private CompletableFuture<Object> expect(String text) throws InterruptedException {
        Call call = calls.take();
        assertEquals(text, call.text());
        return call.answer();
    }

    private static Message message(String receipt, int dequeues) {
        return new Message("id", receipt, dequeues, "text");
    }

    private MessageSource queue() {
        return fake(MessageSource.class, (proxy, method, arguments) -> {
            String shown = Stream.ofNullable(arguments).flatMap(Arrays::stream)
                    .map(one -> " " + shown(one)).collect(Collectors.joining());
            Call call = new Call(method.getName() + shown, new CompletableFuture<>());
            calls.add(call);
            if (call.answer().join() instanceof RoleStorageException failure) {
                throw failure;
            }
            return call.answer().join();
        });
    }

    private static Object shown(Object argument) {
        return switch (argument) {
            case Message held -> held.popReceipt();
            case List<?> all -> all.stream().map(QueueReceiverTest::shown).toList();
            default -> argument;
        };
    }

    private RoleContext context() {
        return fake(RoleContext.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "instanceId" -> "test/mail/0";
            case "logger" -> System.getLogger("mail");
            case "stopping" -> stopped.isDone();
            case "stopped" -> stopped;
            case "pause" -> true;
            case "heartbeat" -> heartbeats.incrementAndGet();
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private Supervision supervision() {
        return fake(Supervision.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "isRestart" -> true;
            case "isStopUnplanned" -> hung;
            default -> givenUp.complete(null);
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler behavior) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, behavior));
    }
}
