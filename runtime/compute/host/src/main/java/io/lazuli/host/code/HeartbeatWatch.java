package io.lazuli.host.code;

import io.lazuli.host.Countdown;
import io.lazuli.host.SharedTimer;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Passes the events of a run on, and watches its heartbeats from ready to ended. It counts in the JVM of the code, so a pause of
 * that JVM stops the count too.
 */
final class HeartbeatWatch extends ForwardingCodeEvents {

    /** A platform thread, because code that hangs in a loop may hold every carrier of the virtual ones. */
    static final ScheduledExecutorService TIMER = SharedTimer.named("role-heartbeats");

    private final InstanceContext context;
    private final Countdown silence;
    /** Null until the code is ready. Guarded by this object, as the next. */
    private Future<?> ticking;
    private boolean ended;

    HeartbeatWatch(long timeoutMillis, InstanceContext context, CodeEvents events) {
        super(events);
        this.context = context;
        this.silence = new Countdown(timeoutMillis);
    }

    @Override
    public void ready() {
        super.ready();
        long tickMillis = silence.tickMillis();
        synchronized (this) {
            if (!ended) {
                ticking = TIMER.scheduleWithFixedDelay(this::tick, tickMillis, tickMillis, TimeUnit.MILLISECONDS);
            }
        }
    }

    @Override
    public synchronized void hung() {
        if (!ended) {
            context.markStopUnplanned();
            super.hung();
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
        super.ended(error, givenUp, exitCode);
    }

    private void tick() {
        if (context.takeHeartbeat()) {
            silence.reset();
        } else if (silence.tick()) {
            hung();
        }
    }
}
