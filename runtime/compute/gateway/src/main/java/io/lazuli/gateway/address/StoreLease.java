package io.lazuli.gateway.address;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whether the store has answered this node lately, which it does only with a majority. The cluster alone would not do:
 * under load it excuses silent members for up to 20 s. Thread-safe.
 */
final class StoreLease {

    static final long DURATION_NANOS = TimeUnit.SECONDS.toNanos(8);

    private static final Logger LOG = LoggerFactory.getLogger(StoreLease.class);

    private final Clock clock;
    private volatile OptionalLong renewedAtNanos = OptionalLong.empty();

    StoreLease(Clock clock) {
        this.clock = clock;
    }

    /** Runs a blocking read of the store, and returns whether it has succeeded. */
    boolean renewBy(Runnable read) {
        try {
            read.run();
            renewedAtNanos = OptionalLong.of(clock.nanos());
            return true;
        } catch (RuntimeException e) {
            LOG.debug("this node cannot prove its majority: {}", Failures.cause(e).toString());
            return false;
        }
    }

    boolean isHeld() {
        OptionalLong renewed = renewedAtNanos;
        return renewed.isPresent() && clock.nanos() - renewed.getAsLong() < DURATION_NANOS;
    }
}
