package io.lazuli.service.periodic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PeriodicActorTest {

    private static final Duration INTERVAL = Duration.ofMillis(1);
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final AtomicBoolean leads = new AtomicBoolean();
    private final Semaphore askedForLeadership = new Semaphore(0);
    private final FormatLevel level = FormatLevel.at(FormatLevel.ROLE_STATE);
    private ActorRef<PeriodicActor.Command> actor;

    @AfterEach
    void stopActor() {
        KIT.stop(actor);
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
        THREADS.shutdownNow();
    }

    @Test
    void workGoesOnAfterAnExceptionAndAfterAnError() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();
        start(new Periodic.OnEveryNode("work", INTERVAL, () -> {
            switch (runs.incrementAndGet()) {
                case 1 -> throw new IllegalStateException("the first run fails");
                case 2 -> throw new NoClassDefFoundError("the second run fails");
                default -> events.add("done");
            }
        }));
        assertEquals("done", events.take());
    }

    @Test
    void aRunIsInterruptedWhenItsNodeEnds() throws InterruptedException {
        start(new Periodic.OnEveryNode("work", INTERVAL, () -> await(new CountDownLatch(1))));
        assertEquals("begun", events.take());
        KIT.stop(actor);
        assertEquals("interrupted", events.take());
    }

    @Test
    void onlyTheLeaderWorksAndItForgetsOnceWhenItResigns() throws InterruptedException {
        start(new Periodic.OnLeader("work", INTERVAL, FormatLevel.ROLE_STATE, () -> {
            events.add("done");
            leads.set(false);
        }, () -> events.add("resigned")));
        askedForLeadership.acquire(3);
        assertEquals(List.of(), List.copyOf(events));
        leads.set(true);
        assertEquals(List.of("done", "resigned"), List.of(events.take(), events.take()));
        askedForLeadership.acquire(askedForLeadership.availablePermits() + 3);
        assertEquals(List.of(), List.copyOf(events));
    }

    @Test
    void theLeaderWaitsForTheFormatLevel() throws InterruptedException {
        leads.set(true);
        start(new Periodic.OnLeader("work", INTERVAL, FormatLevel.BACKUPS, () -> events.add("at " + level.current())));
        askedForLeadership.acquire(3);
        level.learn(FormatLevel.BACKUPS);
        assertEquals("at " + FormatLevel.BACKUPS, events.take());
    }

    @Test
    void aLeaseIsRenewedWhileItsWorkRunsAlsoAfterARenewalHasFailed() throws InterruptedException {
        CountDownLatch renewals = new CountDownLatch(3);
        startWithOneTurn(() -> await(renewals), () -> {
            renewals.countDown();
            if (renewals.getCount() == 2) {
                throw new IllegalStateException("the store is away");
            }
            return true;
        });
        assertEquals(List.of("begun", "released", "asked again"), List.of(events.take(), events.take(), events.take()));
    }

    @Test
    void workWhoseLeaseIsLostIsInterruptedAndReleasesNothing() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        startWithOneTurn(() -> {
            begun.countDown();
            await(new CountDownLatch(1));
        }, () -> begun.getCount() > 0);
        assertEquals(List.of("begun", "interrupted", "asked again"), List.of(events.take(), events.take(), events.take()));
    }

    @Test
    void theLeaseIsToldOfTheFailureOfItsWork() throws InterruptedException {
        startWithOneTurn(() -> {
            throw new IllegalStateException("no room");
        }, () -> true);
        assertEquals("released: no room", events.take());
    }

    private void startWithOneTurn(Runnable work, BooleanSupplier renewal) {
        AtomicBoolean taken = new AtomicBoolean();
        Lease.Turn turn = new Lease.Turn() {
            @Override
            public void run() {
                work.run();
            }

            @Override
            public boolean renew() {
                return renewal.getAsBoolean();
            }

            @Override
            public void release(Optional<Throwable> failure) {
                events.add("released" + failure.map(cause -> ": " + cause.getMessage()).orElse(""));
            }
        };
        start(new Periodic.ByLease("work", INTERVAL, () -> {
            if (taken.getAndSet(true)) {
                events.add("asked again");
                return Optional.empty();
            }
            return Optional.of(turn);
        }));
    }

    private void start(Periodic work) {
        actor = KIT.spawn(PeriodicActor.create(work, new PeriodicActor.Needs(() -> {
            askedForLeadership.release();
            return leads.get();
        }, level, THREADS, Clock.system())));
    }

    private void await(CountDownLatch latch) {
        events.add("begun");
        try {
            latch.await();
        } catch (InterruptedException e) {
            events.add("interrupted");
        }
    }
}
