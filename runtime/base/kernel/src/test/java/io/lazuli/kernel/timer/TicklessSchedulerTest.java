package io.lazuli.kernel.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.dispatch.ExecutionContexts;
import org.apache.pekko.event.NoLogging;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

@Timeout(60)
class TicklessSchedulerTest {

    private static final Duration SOON = Duration.ofMillis(1);
    private static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

    private final TicklessScheduler scheduler = new TicklessScheduler(
            ConfigFactory.parseString("pekko.scheduler.tick-duration = 1 ms"), NoLogging.getInstance(), Thread::new);
    private final BlockingQueue<Runnable> due = new LinkedBlockingQueue<>();
    private final ExecutionContext executor = ExecutionContexts.fromExecutor(due::add);
    private final List<String> ran = new ArrayList<>();

    @AfterEach
    void close() {
        scheduler.close();
    }

    @Test
    void aTimerEitherFiresOrIsCancelledAndThenTakesNoMemory() throws InterruptedException {
        Cancellable late = scheduler.scheduleOnce(NEVER, () -> ran.add("late"), executor);
        Cancellable soon = scheduler.scheduleOnce(SOON, () -> ran.add("soon"), executor);
        due.take().run();
        assertEquals(List.of("soon"), ran);
        assertFalse(soon.cancel() || soon.isCancelled());
        assertTrue(late.cancel() && late.isCancelled());
        assertEquals(0, scheduler.waitingTimers());
    }

    @Test
    void aRepeatWaitsForTheRunBeforeItAndEndsWhenCancelled() throws InterruptedException {
        repeatAndCancel(scheduler.scheduleWithFixedDelay(Duration.ZERO, SOON, () -> ran.add("delay"), executor));
        repeatAndCancel(scheduler.scheduleAtFixedRate(SOON, SOON, () -> ran.add("rate"), executor));
        assertEquals(List.of("delay", "delay", "rate", "rate"), ran);
    }

    @Test
    void aRepeatEndsWithItsFirstFailureAndQuietlyWithItsActor() throws InterruptedException {
        scheduler.scheduleWithFixedDelay(SOON, NEVER, () -> Integer.parseInt("none"), executor);
        assertThrows(NumberFormatException.class, due.take()::run);
        scheduler.scheduleWithFixedDelay(SOON, NEVER, () -> {
            throw new SchedulerException("the actor has ended");
        }, executor);
        due.take().run();
        assertEquals(0, scheduler.waitingTimers());
    }

    @Test
    void closingRunsOnlyTheTasksThatAskForItAndRefusesNewOnes() {
        scheduler.scheduleOnce(NEVER, () -> ran.add("plain"), executor);
        scheduler.scheduleOnce(NEVER, (Scheduler.TaskRunOnClose) () -> ran.add("cancelled"), executor).cancel();
        scheduler.scheduleOnce(NEVER, (Scheduler.TaskRunOnClose) () -> ran.add("on close"), executor);
        scheduler.close();
        assertEquals(List.of("on close"), ran);
        for (Duration delay : List.of(Duration.ZERO, SOON)) {
            assertInstanceOf(SchedulerException.class, assertThrows(IllegalStateException.class,
                    () -> scheduler.scheduleOnce(delay, () -> ran.add("refused"), executor)).getCause());
        }
    }

    /** A new version of Pekko may wrap them in another class. */
    @Test
    void theRepeatsOfAWrappingSchedulerAreRecognized() {
        List<Boolean> repeats = new ArrayList<>();
        Scheduler wrapper = new AbstractScheduler() {
            @Override
            public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext context) {
                repeats.add(TicklessScheduler.isRepeat(task));
                return scheduler.scheduleOnce(delay, task, context);
            }

            @Override
            @SuppressWarnings("deprecation")
            public Cancellable schedule(FiniteDuration first, FiniteDuration interval, Runnable task, ExecutionContext context) {
                throw new UnsupportedOperationException();
            }

            @Override
            public double maxFrequency() {
                return scheduler.maxFrequency();
            }
        };
        wrapper.scheduleWithFixedDelay(NEVER, NEVER, () -> {}, executor);
        wrapper.scheduleOnce(NEVER, () -> {}, executor);
        assertEquals(List.of(true, false), repeats);
    }

    private void repeatAndCancel(Cancellable timer) throws InterruptedException {
        due.take().run();
        Runnable second = due.take();
        assertEquals(0, scheduler.waitingTimers());
        assertTrue(timer.cancel());
        second.run();
        assertEquals(0, scheduler.waitingTimers() + due.size());
    }
}
