package io.lazuli.host.code;

import io.lazuli.host.Countdown;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Passes the events of a run on, and watches its heartbeats from ready to ended. It counts in the JVM of the code, so a pause of
 * that JVM stops the count too.
 */
final class HeartbeatWatch implements CodeEvents {

    /** A platform thread, because code that hangs in a loop may hold every carrier of the virtual ones. */
    static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("role-heartbeats").inheritInheritableThreadLocals(false).factory());

    private final InstanceContext context;
    private final CodeEvents events;
    private final Countdown silence;
    /** Null until the code is ready. Guarded by this object, as the next. */
    private Future<?> ticking;
    private boolean ended;

    HeartbeatWatch(long timeoutMillis, InstanceContext context, CodeEvents events) {
        this.context = context;
        this.events = events;
        this.silence = new Countdown(timeoutMillis);
    }

    @Override
    public void ready() {
        events.ready();
        long tickMillis = silence.tickMillis();
        synchronized (this) {
            if (!ended) {
                ticking = TIMER.scheduleWithFixedDelay(this::tick, tickMillis, tickMillis, TimeUnit.MILLISECONDS);
            }
        }
    }

    @Override
    public void problem(String error) {
        events.problem(error);
    }

    @Override
    public void blocked(String keys) {
        events.blocked(keys);
    }

    @Override
    public synchronized void hung() {
        if (!ended) {
            context.markStopUnplanned();
            events.hung();
        }
    }

    @Override
    public void ended(String error, boolean givenUp, int exitCode) {
        synchronized (this) {
            ended = true;
            if (ticking != null) {
                ticking.cancel(false);
            }
        }
        events.ended(error, givenUp, exitCode);
    }

    private void tick() {
        if (context.takeHeartbeat()) {
            silence.reset();
        } else if (silence.tick()) {
            hung();
        }
    }
}
