package io.lazuli.gateway.routing;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.AnswerGate;
import io.lazuli.spec.web.WebInstance;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** One instance at one address, with the requests that all event loops have under way on it. Thread-safe. */
public final class Upstream {

    /** A dead instance has the fewest requests, and would else be everybody's first choice. */
    static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(1);

    public record Id(InstanceKey key, String host, int port) {

        static Id of(WebInstance instance) {
            return new Id(instance.key(), instance.host(), instance.port());
        }
    }

    /** Ordered from best to worst. */
    public enum Availability {
        READY,
        /** Finishes its requests and gets no new ones. */
        DRAINING,
        /** Dead or silent: no answer is expected from it. */
        LOST;

        static Availability of(InstanceState state) {
            return switch (state) {
                case READY -> READY;
                case STARTING, STOPPING, STOPPED, DONE, CYCLING, FAILED -> DRAINING;
                case UNHEALTHY -> LOST;
            };
        }
    }

    private final Id id;
    private final String name;
    private final String tag;
    private final boolean relayed;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile WebInstance listed;
    private volatile Availability availability = Availability.DRAINING;
    private volatile long withdrawnAtNanos;
    private volatile long readyAtNanos;
    private volatile long lostAtNanos;
    private volatile long avoidedUntilNanos;
    private volatile boolean superseded;
    private CompletableFuture<Void> idle;

    Upstream(WebInstance listed, boolean relayed, long nowNanos) {
        this.listed = listed;
        this.relayed = relayed;
        id = Id.of(listed);
        tag = Affinity.tagOf(id.key().toString());
        name = id.key().role() + "/" + id.key().index();
        avoidedUntilNanos = nowNanos;
    }

    public Id id() {
        return id;
    }

    /** Such as {@code web/3}. */
    public String name() {
        return name;
    }

    /** Stands for its name in a cookie. */
    String tag() {
        return tag;
    }

    /** Whether it is on another node of a cloud with TLS between nodes. */
    boolean relayed() {
        return relayed;
    }

    /** As it was last listed. Another version may follow at the same address. */
    public WebInstance listed() {
        return listed;
    }

    public Availability availability() {
        return availability;
    }

    public boolean ready() {
        return availability == Availability.READY;
    }

    boolean readyFor(long nanos, long nowNanos) {
        return ready() && nowNanos - readyAtNanos >= nanos;
    }

    public boolean withdrawnFor(long nanos, long nowNanos) {
        return !ready() && nowNanos - withdrawnAtNanos >= nanos;
    }

    public boolean lostFor(long nanos, long nowNanos) {
        return availability == Availability.LOST && nowNanos - lostAtNanos >= nanos;
    }

    public boolean wasLastListedAsDraining() {
        return Availability.of(listed.state()) == Availability.DRAINING;
    }

    void list(WebInstance instance, long nowNanos) {
        listed = instance;
        superseded = false;
        stand(Availability.of(instance.state()), nowNanos);
    }

    /** Whether it is no longer listed, and another node has its volumes. */
    public boolean isSuperseded() {
        return superseded;
    }

    /** For an upstream that is no longer listed. */
    void noteSuccessorAmong(List<WebInstance> instances) {
        AnswerGate gate = listed.gate();
        superseded = superseded || (gate != null && instances.stream().anyMatch(other -> other.key().equals(id.key())
                && other.gate() != null && !other.gate().barrier().node().equals(gate.barrier().node())));
    }

    void stand(Availability next, long nowNanos) {
        if (ready()) {
            withdrawnAtNanos = nowNanos;
        } else {
            readyAtNanos = nowNanos;
        }
        if (availability != Availability.LOST) {
            lostAtNanos = nowNanos;
        }
        availability = next;
        reportIfIdle();
    }

    /** Counts before it checks: either this sees a withdrawal, or {@link #idle} sees the request. */
    boolean acquire() {
        requests.incrementAndGet();
        if (ready()) {
            return true;
        }
        release();
        return false;
    }

    /** The same for an instance that is not Ready yet. */
    boolean acquireStarting() {
        requests.incrementAndGet();
        if (listed.state() == InstanceState.STARTING && availability != Availability.LOST) {
            return true;
        }
        release();
        return false;
    }

    public void release() {
        if (requests.decrementAndGet() == 0 && !ready()) {
            reportIfIdle();
        }
    }

    int requests() {
        return requests.get();
    }

    void avoid(long nowNanos) {
        avoidedUntilNanos = nowNanos + AVOID_NANOS;
    }

    boolean avoided(long nowNanos) {
        return nowNanos - avoidedUntilNanos < 0;
    }

    synchronized CompletionStage<Void> idle() {
        if (isIdle()) {
            return CompletableFuture.completedFuture(null);
        }
        if (idle == null) {
            idle = new CompletableFuture<>();
        }
        return idle;
    }

    private boolean isIdle() {
        return !ready() && requests() == 0;
    }

    private void reportIfIdle() {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            if (idle == null || !isIdle()) {
                return;
            }
            waiting = idle;
            idle = null;
        }
        waiting.complete(null);
    }
}
