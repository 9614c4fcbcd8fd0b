package io.lazuli.host.code;

import io.lazuli.host.Countdown;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.support.entity.KeyCallObserver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Passes the events of an entity role's run on, and watches for keys that hold a thread. It counts the ticks that find the same
 * call, so a pause of the JVM costs one tick. It needs no thread of an actor system, because the keys may hold them all.
 */
final class BlockedKeyWatch extends ForwardingCodeEvents {

    static final long BLOCKED_MILLIS = 30_000;
    static final long MAX_TICK_MILLIS = 1_000;
    /** Further stacks wait for the next tick. */
    static final int MAX_STACKS_PER_TICK = 16;
    private static final int MAX_FRAMES = 64;
    /** A run that is recycled interrupts each call that has held its thread for so long. */
    private static final long INTERRUPT_AFTER_MILLIS = 1_000;
    /** The status of an instance has one short line. The log has more, and whole keys. */
    private static final int MAX_LISTED_CHARS = 200;
    private static final int MAX_LISTED_KEY_CHARS = 60;

    /** What the ticks have counted for one call. */
    private static final class Count {
        long heldMillis;
        /** Since its last heartbeat. */
        long silentMillis;
        boolean logged;
    }

    private final KeyCalls calls;
    private final long heartbeatMillis;
    private final long tickMillis;
    private final InstanceLog log;
    private final Runnable markStopUnplanned;
    private volatile boolean ended;
    /** Guarded by this object, as all below. */
    private final Map<KeyCall, Count> counts = new HashMap<>();
    private String reported = "";
    private boolean hung;
    /** Null unless it was started. */
    private Future<?> ticking;

    /**
     * @param heartbeatMillis how long a call may go without a heartbeat; 0 if the run is never recycled
     * @param markStopUnplanned runs before the run is reported as hung
     */
    BlockedKeyWatch(KeyCalls calls, long heartbeatMillis, InstanceLog log, Runnable markStopUnplanned, CodeEvents events) {
        super(events);
        this.calls = calls;
        this.heartbeatMillis = heartbeatMillis;
        this.tickMillis =
                heartbeatMillis == 0 ? MAX_TICK_MILLIS : Math.min(MAX_TICK_MILLIS, new Countdown(heartbeatMillis).tickMillis());
        this.log = log;
        this.markStopUnplanned = markStopUnplanned;
    }

    /** Ticks until the run has ended and its last call has returned. */
    synchronized BlockedKeyWatch start() {
        ticking = HeartbeatWatch.TIMER.scheduleWithFixedDelay(this::tick, tickMillis, tickMillis, TimeUnit.MILLISECONDS);
        return this;
    }

    @Override
    public void hung() {
        markStopUnplanned.run();
        super.hung();
    }

    /** With isolation {@code node} no process ends with the run, so its threads have to be freed or replaced here. */
    @Override
    public void ended(String error, boolean givenUp, int exitCode) {
        ended = true;
        calls.close();
        super.ended(error, givenUp, exitCode);
        calls.running().forEach(KeyCall::abandon);
    }

    synchronized void tick() {
        List<KeyCall> running = calls.running();
        counts.keySet().retainAll(new HashSet<>(running));
        if (!ended) {
            running.forEach(this::count);
            report();
            interruptIfHung();
        } else if (!running.isEmpty()) {
            running.forEach(KeyCall::abandon);
        } else if (ticking != null) {
            ticking.cancel(false);
        }
    }

    private void count(KeyCall call) {
        Count count = counts.putIfAbsent(call, new Count());
        if (count == null) {
            return;
        }
        boolean nothingLeftToDecide = count.logged && heartbeatMillis == 0;
        long millis = nothingLeftToDecide || !awaitsStorage(call) ? tickMillis : 0;
        count.heldMillis += millis;
        count.silentMillis = call.takeHeartbeat() ? 0 : count.silentMillis + millis;
    }

    /** The behavior's own writes hold no thread. A call of a queue does, and with pipelined writes it first waits for those. */
    private static boolean awaitsStorage(KeyCall call) {
        return Arrays.stream(call.thread().getStackTrace()).anyMatch(
                frame -> frame.getClassName().equals(QueueClient.class.getName()) || KeyCallObserver.awaitsCommit(frame));
    }

    private boolean isOverdue(Count count) {
        return heartbeatMillis > 0 && count.silentMillis >= heartbeatMillis;
    }

    private void report() {
        SortedSet<String> keys = new TreeSet<>();
        List<KeyCall> unlogged = new ArrayList<>();
        counts.forEach((call, count) -> {
            if (count.heldMillis >= BLOCKED_MILLIS || isOverdue(count)) {
                keys.add(call.key());
                if (!count.logged) {
                    unlogged.add(call);
                }
            }
        });
        unlogged.stream().limit(MAX_STACKS_PER_TICK).forEach(this::logStack);
        String listed = list(keys);
        if (!listed.equals(reported)) {
            reported = listed;
            blocked(listed);
        }
    }

    private void interruptIfHung() {
        if (!hung && counts.values().stream().anyMatch(this::isOverdue)) {
            hung = true;
            hung();
        }
        counts.forEach((call, count) -> {
            if (hung && count.silentMillis >= INTERRUPT_AFTER_MILLIS && !call.isInterrupted()) {
                call.interrupt();
            }
        });
    }

    private void logStack(KeyCall call) {
        Count count = counts.get(call);
        count.logged = true;
        log.write("WARNING", "key '" + printable(call.key()) + "' has held a thread for " + count.heldMillis / 1_000
                + " s. Entities share their threads, so move this work to another thread:"
                + Arrays.stream(call.thread().getStackTrace()).limit(MAX_FRAMES).map(frame -> "\n\tat " + frame)
                        .collect(Collectors.joining()));
    }

    private static String list(SortedSet<String> keys) {
        StringJoiner listed = new StringJoiner(", ");
        int left = keys.size();
        for (String key : keys) {
            String name = key.codePointCount(0, key.length()) <= MAX_LISTED_KEY_CHARS ? key
                    : key.substring(0, key.offsetByCodePoints(0, MAX_LISTED_KEY_CHARS)) + "…";
            if (listed.length() + name.length() > MAX_LISTED_CHARS) {
                return listed + " and " + left + " more";
            }
            listed.add("'" + printable(name) + "'");
            left--;
        }
        return listed.toString();
    }

    /** Anybody may choose a key, so it must not forge a line of the log or steer a terminal. */
    private static String printable(String key) {
        return key.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
    }
}
