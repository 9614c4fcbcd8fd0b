package io.lazuli.host.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.host.HostSettings.QueueSettings;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.RoleStorageException;
import io.lazuli.spec.instance.StorageAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real threads block, and the test gives the ticks. */
@Timeout(60)
class BlockedKeyWatchTest {

    private static final int BLOCKED_TICKS = (int) (BlockedKeyWatch.BLOCKED_MILLIS / BlockedKeyWatch.MAX_TICK_MILLIS);
    private static final int HEARTBEAT_TICKS = 10;
    private static final long HEARTBEAT_MILLIS = HEARTBEAT_TICKS * BlockedKeyWatch.MAX_TICK_MILLIS;
    private static final Executor NEW_THREAD = task -> Thread.ofPlatform().daemon().start(task);

    private final KeyCalls calls = new KeyCalls();
    private final List<String> events = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore goOn = new Semaphore(0);
    private BlockedKeyWatch watch = watch(0);
    private ActorSystem<Void> system;

    @AfterEach
    void freeAllThreads() {
        goOn.release(1_000);
        if (system != null) {
            system.terminate();
        }
    }

    @Test
    void aKeyIsNamedFrom30SecondsUntilItGoesOnAndItsStackIsLoggedOnce() {
        block("cart-7");
        tick(BLOCKED_TICKS);
        assertEquals(List.of(), events);
        tick(100 * BLOCKED_TICKS);
        assertEquals(List.of("blocked 'cart-7'"), events);
        assertEquals(1, log.size());
        assertTrue(log.getFirst().matches("(?s)key 'cart-7' has held a thread for 30 s.*BlockedKeyWatchTest\\.hold.*"), log + "");

        goOn.release();
        awaitNoCalls();
        tick(1);
        assertEquals(List.of("blocked 'cart-7'", "blocked "), events);
    }

    @Test
    void setupsMessagesAndSignalsAreWatched() {
        spawn("setup", Behaviors.setup(context -> {
            hold();
            return Behaviors.empty();
        }));
        spawn("message", Behaviors.receiveMessage(message -> {
            hold();
            return Behaviors.same();
        })).tell("block");
        spawn("signal", Behaviors.receive(Object.class).onAnyMessage(message -> Behaviors.stopped())
                .onSignal(PostStop.class, signal -> {
                    hold();
                    return Behaviors.same();
                }).build()).tell("stop");
        begun.acquireUninterruptibly(3);
        tick(BLOCKED_TICKS + 1);
        assertEquals(List.of("blocked 'message', 'setup', 'signal'"), events);
    }

    @Test
    void anIdleRoleAndAKeyThatIsAlwaysBusyAreHealthy() {
        watch = watch(HEARTBEAT_MILLIS);
        tick(2 * BLOCKED_TICKS);
        Executor sameThread = calls.around("busy", (Executor) Runnable::run);
        IntStream.range(0, BLOCKED_TICKS).forEach(call -> sameThread.execute(() -> tick(HEARTBEAT_TICKS)));
        assertEquals(List.of(), events);
    }

    @Test
    void onlyTheHeartbeatsOfTheCallItselfPutOffItsRecycling() {
        watch = watch(HEARTBEAT_MILLIS);
        calls.around("slow", (Executor) Runnable::run).execute(() -> {
            for (int i = 0; i < 2 * BLOCKED_TICKS; i++) {
                calls.heartbeat();
                tick(1);
            }
        });
        tick(1);
        assertEquals(List.of("blocked 'slow'", "blocked "), events);

        events.clear();
        block("hung");
        for (int i = 0; i < 2 * HEARTBEAT_TICKS; i++) {
            assertEquals(i > HEARTBEAT_TICKS, !events.isEmpty());
            calls.heartbeat();
            tick(1);
        }
        assertEquals(List.of("blocked 'hung'", "marked", "hung"), events);
    }

    @Test
    void recyclingInterruptsTheKeyAndNotWhatItsThreadRunsNext() {
        watch = watch(HEARTBEAT_MILLIS);
        calls.around("hung", (Executor) Runnable::run).execute(() -> {
            tick(HEARTBEAT_TICKS + 1);
            assertTrue(Thread.currentThread().isInterrupted());
        });
        assertFalse(Thread.interrupted());
    }

    @Test
    void waitingForAQueueDoesNotCount() throws IOException {
        watch = watch(HEARTBEAT_MILLIS);
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            URI endpoint = URI.create("http://127.0.0.1:" + silent.getLocalPort() + "/shop");
            RoleQueue queue = new QueueClient(new StorageAccess("", List.of(endpoint), "shop", "a2V5".repeat(8)),
                    new QueueSettings(0, 1, 1, 60_000)).queue("mail", new CompletableFuture<>());
            calls.around("sender", NEW_THREAD).execute(() -> {
                try {
                    queue.put("text");
                } catch (RoleStorageException closed) {
                    begun.release();
                }
            });
            try (Socket request = silent.accept()) {
                assertEquals('P', request.getInputStream().read());
                tick(2 * BLOCKED_TICKS);
                assertEquals(List.of(), events);
            }
        }
        begun.acquireUninterruptibly();
    }

    @Test
    void manyKeysWithAnyTextMakeOneShortLineAndFewStacksAtATime() {
        int keys = BlockedKeyWatch.MAX_STACKS_PER_TICK + 1;
        IntStream.range(0, keys).forEach(key -> block("\n\u001b\u202e" + "😀".repeat(100) + key));
        tick(BLOCKED_TICKS + 1);
        assertEquals(List.of("blocked '???" + "😀".repeat(57) + "…' and " + (keys - 1) + " more"), events);
        assertEquals(BlockedKeyWatch.MAX_STACKS_PER_TICK, log.size());
        tick(2);
        assertEquals(keys, log.stream().filter(record -> record.startsWith("key '???😀")).count());
    }

    @Test
    void aPoolGetsAThreadForEachThatAnEndedRunStillHolds() {
        ForkJoinPool pool = new ForkJoinPool(1);
        calls.around("deaf", pool).execute(this::hold);
        begun.acquireUninterruptibly();
        CompletableFuture<Void> ofAnotherRun = CompletableFuture.runAsync(() -> {}, pool);

        watch.ended("given up", true, 1);
        ofAnotherRun.join();
        tick(3);
        assertEquals(2, pool.getParallelism());
        goOn.release();
        pool.close();
        assertEquals(1, pool.getParallelism());
    }

    @Test
    void aRunEndsAlsoAfterItsPool() {
        ForkJoinPool pool = new ForkJoinPool(1);
        calls.around("deaf", pool).execute(this::hold);
        begun.acquireUninterruptibly();
        pool.shutdown();
        watch.ended("given up", true, 1);
        assertEquals(List.of("ended"), events);
    }

    @Test
    void theKeysOfAnEndedRunTakeNoFurtherMessage() {
        CompletableFuture<String> first = new CompletableFuture<>();
        ActorRef<Object> key = spawn("late", Behaviors.setup(context -> {
            begun.release();
            return Behaviors.receive(Object.class).onAnyMessage(message -> {
                first.complete("message");
                return Behaviors.same();
            }).onSignal(PostStop.class, signal -> {
                first.complete("stop");
                return Behaviors.same();
            }).build();
        }));
        begun.acquireUninterruptibly();
        watch.ended("given up", true, 1);
        key.tell("block");
        assertEquals("stop", first.join());
    }

    private ActorRef<Object> spawn(String key, Behavior<Object> behavior) {
        if (system == null) {
            system = ActorSystem.create(Behaviors.empty(), "roles", ConfigFactory.parseString("pekko.loglevel = OFF"));
        }
        return system.systemActorOf(calls.around(key, behavior), UUID.randomUUID().toString(), Props.empty());
    }

    private void block(String key) {
        calls.around(key, NEW_THREAD).execute(this::hold);
        begun.acquireUninterruptibly();
    }

    private void hold() {
        begun.release();
        goOn.acquireUninterruptibly();
    }

    private void awaitNoCalls() {
        while (!calls.running().isEmpty()) {
            Thread.yield();
        }
    }

    private void tick(int times) {
        IntStream.range(0, times).forEach(tick -> watch.tick());
    }

    private BlockedKeyWatch watch(long heartbeatMillis) {
        return new BlockedKeyWatch(calls, heartbeatMillis, InstanceLog.relayedTo((level, text) -> log.add(text)),
                () -> events.add("marked"), new CodeEvents() {
                    @Override
                    public void ready() {}

                    @Override
                    public void problem(String error) {}

                    @Override
                    public void blocked(String keys) {
                        events.add("blocked " + keys);
                    }

                    @Override
                    public void hung() {
                        events.add("hung");
                    }

                    @Override
                    public void ended(String error, boolean givenUp, int exitCode) {
                        events.add("ended");
                    }
                });
    }
}
