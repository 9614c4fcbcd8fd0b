package io.lazuli.cluster.membership;

import com.typesafe.config.Config;
import java.util.function.LongSupplier;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.FailureDetectorWithAddress;
import org.apache.pekko.remote.PhiAccrualFailureDetector;

/**
 * Says whether one member of the cluster answers: not since its ports were found closed, which is known at once, nor
 * after a silence that is long compared with its usual heartbeats. On a crowded machine it has to be long beyond that: if
 * many nodes took each other for silent for a moment, telling everybody would crowd it more. Only a heartbeat after
 * either means that it answers. Made by Pekko, by the name in {@code lazuli-pekko.conf}.
 */
public final class PeerFailureDetector implements FailureDetector, FailureDetectorWithAddress {

    /** A crowded machine excuses this silence at most, or so many acceptable pauses if they are longer. */
    private static final long MAX_PAUSE_NANOS = 20_000_000_000L;
    private static final int MAX_PAUSES = 4;
    /** After so many intervals without a heartbeat, the member's port is worth one probe. */
    private static final int OVERDUE_INTERVALS = 2;

    private final PhiAccrualFailureDetector silence;
    private final long acceptablePauseNanos;
    private final long overdueNanos;
    private final Findings findings;
    private final LongSupplier nanos;
    private boolean overdue;
    private boolean silent;
    private volatile String address = "";
    private long lastHeartbeatNanos;

    /** @param config {@code pekko.cluster.failure-detector} */
    public PeerFailureDetector(Config config, EventStream events) {
        this(config, new PhiAccrualFailureDetector(config, events), Findings.of(events), System::nanoTime);
    }

    PeerFailureDetector(Config config, PhiAccrualFailureDetector silence, Findings findings, LongSupplier nanos) {
        this.findings = findings;
        this.nanos = nanos;
        this.lastHeartbeatNanos = nanos.getAsLong();
        this.overdueNanos = OVERDUE_INTERVALS * config.getDuration("heartbeat-interval").toNanos();
        this.silence = silence;
        this.acceptablePauseNanos = config.getDuration("acceptable-heartbeat-pause").toNanos();
    }

    @Override
    public void setAddress(String observed) {
        address = observed;
        silence.setAddress(observed);
    }

    @Override
    public synchronized boolean isAvailable() {
        if (!overdue && nanos.getAsLong() - lastHeartbeatNanos > overdueNanos) {
            overdue = true;
            findings.overdue().add(address);
        }
        // A crowd that comes later excuses nothing: the member would seem to be back, and its removal would begin anew.
        silent = silent || !(silence.isAvailable() || isExcused());
        return !silent && !findings.ended().foundSince(address, lastHeartbeatNanos);
    }

    private boolean isExcused() {
        double crowding = findings.crowding().current();
        long maxNanos = Math.max(MAX_PAUSE_NANOS, MAX_PAUSES * acceptablePauseNanos);
        return crowding > 1 && nanos.getAsLong() - lastHeartbeatNanos < Math.min(crowding * acceptablePauseNanos, maxNanos);
    }

    /** The time since the member's last heartbeat, whether or not load excuses it. */
    synchronized long nanosSinceHeartbeat() {
        return nanos.getAsLong() - lastHeartbeatNanos;
    }

    @Override
    public boolean isMonitoring() {
        return silence.isMonitoring();
    }

    @Override
    public synchronized void heartbeat() {
        lastHeartbeatNanos = nanos.getAsLong();
        overdue = false;
        silent = false;
        silence.heartbeat();
    }
}
