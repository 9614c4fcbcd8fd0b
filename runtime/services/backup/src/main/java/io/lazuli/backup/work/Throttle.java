package io.lazuli.backup.work;

import io.lazuli.kernel.pacing.ByteRate;
import java.time.Duration;
import java.util.Optional;

/** Makes the threads of a backup or restore wait for their {@link ByteRate}. */
public final class Throttle {

    private final Ticker ticker;
    private final Optional<ByteRate> rate;

    /** @param bytesPerSecond 0 for no bound */
    public Throttle(Ticker ticker, long bytesPerSecond) {
        this.ticker = ticker;
        this.rate = bytesPerSecond > 0 ? Optional.of(ByteRate.empty(bytesPerSecond, ticker.nanos())) : Optional.empty();
    }

    /** Waits for as long as these bytes, and all before them, take at the rate. */
    public void pay(long bytes) {
        long waitNanos = rate.map(bound -> bound.reserveNanos(bytes, ticker.nanos())).orElse(0L);
        if (waitNanos > 0) {
            ticker.sleep(Duration.ofNanos(waitNanos));
        }
    }
}
