package io.lazuli.backup;

import io.lazuli.backup.work.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** Time that passes only when somebody sleeps. */
public final class FakeTicker implements Ticker {

    private final AtomicLong nanos = new AtomicLong();

    @Override
    public long nanos() {
        return nanos.get();
    }

    @Override
    public void sleep(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    Instant now() {
        return Instant.parse("2030-01-31T12:00:00Z").plusNanos(nanos());
    }
}
