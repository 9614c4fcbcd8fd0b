package io.lazuli.kernel.timer;

import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.actor.SchedulerTask;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * A scheduler whose thread sleeps until a timer is due; Pekko's own wakes at every tick. Times are rounded up to a tick, and
 * repeats with a fixed delay follow the {@link TimerBeat}. Made by Pekko, by the name in {@code lazuli-pekko.conf}.
 */
public final class TicklessScheduler extends AbstractScheduler implements Closeable {

    /** More than a century, and safe from overflow. */
    private static final long MAX_DELAY_NANOS = Long.MAX_VALUE / 2;
    /** The cluster wraps this scheduler, and its repeats arrive as single timers whose class has this prefix. */
    private static final String REPEAT_OF_PEKKO = Scheduler.class.getName() + "$";

    private enum State { WAITING, FIRED, CANCELLED }

    private final ScheduledThreadPoolExecutor thread;
    private final LoggingAdapter log;
    private final long tickNanos;
    /** Dispatchers end their threads by such timers. */
    private final Set<SingleTimer> dueOnClose = ConcurrentHashMap.newKeySet();

    public TicklessScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this.log = log;
        this.tickNanos = Math.max(1, config.getDuration("pekko.scheduler.tick-duration").toNanos());
        this.thread = new ScheduledThreadPoolExecutor(1, threads);
        thread.setRemoveOnCancelPolicy(true);
    }

    @Override
    public double maxFrequency() {
        return (double) TimeUnit.SECONDS.toNanos(1) / tickNanos;
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
        SingleTimer timer = new SingleTimer(task, executor);
        if (task instanceof Scheduler.TaskRunOnClose) {
            dueOnClose.add(timer);
        }
        timer.start(isRepeat(task) ? TimerBeat.delayNanos(TimerBeat.nowNanos(), delay.toNanos()) : delay.toNanos());
        return timer;
    }

    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration first, FiniteDuration delay, Runnable task, ExecutionContext executor) {
        long delayNanos = positiveNanos(delay);
        Timer timer = new RepeatingTimer(task, executor, () -> TimerBeat.delayNanos(TimerBeat.nowNanos(), delayNanos));
        timer.start(first.toNanos());
        return timer;
    }

    /** At a fixed rate. */
    @Override
    @SuppressWarnings("deprecation")
    public Cancellable schedule(FiniteDuration first, FiniteDuration interval, Runnable task, ExecutionContext executor) {
        long intervalNanos = positiveNanos(interval);
        AtomicLong dueNanos = new AtomicLong(System.nanoTime() + first.toNanos());
        Timer timer =
                new RepeatingTimer(task, executor, () -> Math.max(1, dueNanos.addAndGet(intervalNanos) - System.nanoTime()));
        timer.start(first.toNanos());
        return timer;
    }

    @Override
    public void close() {
        // An interrupt could hit a task that runs on the timer's thread.
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        thread.shutdown();
        for (SingleTimer timer : dueOnClose) {
            try {
                if (timer.end(State.FIRED)) {
                    timer.task.run();
                }
            } catch (RuntimeException e) {
                log.error(e, "a task has failed while the scheduler closed");
            }
        }
    }

    static boolean isRepeat(Runnable task) {
        return task instanceof SchedulerTask && task.getClass().getName().startsWith(REPEAT_OF_PEKKO);
    }

    int waitingTimers() {
        return thread.getQueue().size();
    }

    private static long positiveNanos(FiniteDuration interval) {
        if (interval.toNanos() <= 0) {
            throw new IllegalArgumentException("the interval of a timer must be positive, not " + interval);
        }
        return interval.toNanos();
    }

    private abstract class Timer implements Cancellable, Runnable {

        final Runnable task;
        final ExecutionContext executor;
        private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
        /** Null until the timer has waited. */
        private Future<?> waiting;

        Timer(Runnable task, ExecutionContext executor) {
            this.task = task;
            this.executor = executor;
        }

        abstract void fire();

        /** Pekko knows a closed scheduler by this exception and its cause. */
        final void start(long delayNanos) {
            if (delayNanos <= 0 && !thread.isShutdown()) {
                fire();
            } else if (!fireAfter(delayNanos) && end(State.CANCELLED)) {
                throw new IllegalStateException("cannot enqueue after timer shutdown", new SchedulerException("it is closed"));
            }
        }

        /** Returns false if the scheduler is closed. */
        final synchronized boolean fireAfter(long delayNanos) {
            long boundedNanos = Math.min(delayNanos, MAX_DELAY_NANOS);
            long toTickNanos = Math.floorMod(-TimerBeat.nowNanos() - boundedNanos, tickNanos);
            try {
                if (!isCancelled()) {
                    waiting = thread.schedule(this, boundedNanos + toTickNanos, TimeUnit.NANOSECONDS);
                }
                return true;
            } catch (RejectedExecutionException closed) {
                return false;
            }
        }

        /** The first end counts. */
        final boolean end(State how) {
            if (task instanceof Scheduler.TaskRunOnClose) {
                dueOnClose.remove(this);
            }
            return state.compareAndSet(State.WAITING, how);
        }

        @Override
        public final void run() {
            try {
                fire();
            } catch (RuntimeException e) {
                executor.reportFailure(e);
            } catch (Error fatal) {
                // The pool would hide it. Pekko's handler ends the node.
                Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), fatal);
            }
        }

        @Override
        public final boolean cancel() {
            if (!end(State.CANCELLED)) {
                return false;
            }
            synchronized (this) {
                if (waiting != null) {
                    waiting.cancel(false);
                }
            }
            if (task instanceof SchedulerTask listener) {
                executor.execute(listener::cancelled);
            }
            return true;
        }

        @Override
        public final boolean isCancelled() {
            return state.get() == State.CANCELLED;
        }
    }

    private final class SingleTimer extends Timer {

        SingleTimer(Runnable task, ExecutionContext executor) {
            super(task, executor);
        }

        @Override
        void fire() {
            if (end(State.FIRED)) {
                executor.execute(task);
            }
        }
    }

    /** Its runs never overlap, and the first that fails is the last. */
    private final class RepeatingTimer extends Timer {

        private final LongSupplier nextDelayNanos;

        RepeatingTimer(Runnable task, ExecutionContext executor, LongSupplier nextDelayNanos) {
            super(task, executor);
            this.nextDelayNanos = nextDelayNanos;
        }

        @Override
        void fire() {
            executor.execute(() -> {
                try {
                    task.run();
                    fireAfter(nextDelayNanos.getAsLong());
                } catch (RuntimeException e) {
                    if (!(e instanceof SchedulerException || e.getCause() instanceof SchedulerException)) {
                        throw e;
                    }
                    log.debug("a timer ends with its actor or scheduler: {}", e.getMessage());
                }
            });
        }
    }
}
