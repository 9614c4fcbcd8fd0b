package io.lazuli.host.image;

import io.lazuli.kernel.Clock;
import java.io.IOException;
import java.time.Duration;

/** The bytes, free space and time that one layer may take while it is fetched and unpacked. For one thread at a time. */
final class LayerBudget {

    static final Duration TIMEOUT = Duration.ofMinutes(30);

    /** Of its blob and its files together. */
    private static final long MAX_BYTES = 48L << 30;
    private static final long CHECK_INTERVAL_BYTES = 4 << 20;

    private final LayerDisk disk;
    private final Clock clock;
    private final long beginNanos;
    private long spentBytes;
    private long checkedBytes;

    LayerBudget(LayerDisk disk, Clock clock) {
        this.disk = disk;
        this.clock = clock;
        this.beginNanos = clock.nanos();
    }

    /** Fails unless so many more fit. */
    void expect(long bytes) throws IOException {
        if (bytes > MAX_BYTES - spentBytes) {
            throw new IOException("it takes more than " + (MAX_BYTES >> 30) + " GiB");
        }
        if (clock.nanos() - beginNanos > TIMEOUT.toNanos()) {
            throw new IOException("it takes more than " + TIMEOUT.toMinutes() + " minutes");
        }
        if (spentBytes + bytes > checkedBytes) {
            if (disk.spareBytes() < Math.max(bytes, CHECK_INTERVAL_BYTES)) {
                throw new IOException("the node's disk has too little free space; free some, or use a smaller image");
            }
            checkedBytes = spentBytes + CHECK_INTERVAL_BYTES;
        }
    }

    void spend(long bytes) throws IOException {
        expect(bytes);
        spentBytes += bytes;
    }
}
