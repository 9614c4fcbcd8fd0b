package io.lazuli.host.agent;

import io.lazuli.kernel.files.StoppingFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link StoppingFile} while any {@link ProgramStopWaiter} waits for a slow program. Any thread; nothing blocks. */
final class SlowStops {

    private static final Logger LOG = LoggerFactory.getLogger(SlowStops.class);

    private final Path file;
    private final Executor blocking;
    private final AtomicInteger waiters = new AtomicInteger();

    /** Deletes the file of a node that was killed. */
    SlowStops(Path dataDirectory, Executor blocking) {
        this.file = StoppingFile.in(dataDirectory);
        this.blocking = blocking;
        blocking.execute(this::updateFile);
    }

    void begin() {
        waiters.incrementAndGet();
        blocking.execute(this::updateFile);
    }

    void end() {
        waiters.decrementAndGet();
        blocking.execute(this::updateFile);
    }

    private synchronized void updateFile() {
        try {
            if (waiters.get() > 0) {
                Files.write(file, new byte[0]);
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            LOG.warn("Cannot update {}, so 'lazuli down' may not wait for slow programs: {}", file, e.toString());
        }
    }
}
