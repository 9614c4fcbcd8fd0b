package io.lazuli.storage.store.disk;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.config.FileDescriptors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Tries once a second whether the store's disk still takes a small write, and bans this node from leading while it is
 * sick. A leader need not write to go on as one: its heartbeats need no disk, and entries are committed once the others
 * have them. One thread writes, another judges and never touches the disk, because a write to a dead disk may never
 * return. Owned by {@link StoreNode}.
 */
public final class DiskHealth implements AutoCloseable {

    private static final String BAN_CAUSE = "disk-health";
    private static final String FILE = "disk-probe";
    private static final long WRITE_MILLIS = 1_000;
    private static final long STOP_MILLIS = 2_000;

    /** A small durable write; may block for ever. */
    public interface Probe {

        void write() throws IOException;
    }

    private final Probe probe;
    private final DiskCapacity capacity;
    private final LeadershipBan ban;
    private final Clock clock;
    private final DiskFailureDetector detector = new DiskFailureDetector();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService writing = thread("lazuli-disk-probe");
    private final ScheduledExecutorService judging = thread("lazuli-disk-health");
    private volatile Optional<DiskTrouble> trouble = Optional.empty();

    public DiskHealth(Probe probe, DiskCapacity capacity, LeadershipBan ban, Clock clock) {
        this.probe = probe;
        this.capacity = capacity;
        this.ban = ban;
        this.clock = clock;
    }

    /** Writes a few bytes into the directory and waits until the disk has them. */
    public static Probe fileIn(Path directory) {
        Path file = directory.resolve(FILE);
        return () -> {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.allocate(Long.BYTES).putLong(System.nanoTime()).flip(), 0);
                channel.force(true);
            }
        };
    }

    private static ScheduledExecutorService thread(String name) {
        return Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name(name).factory());
    }

    public void start() {
        writing.scheduleWithFixedDelay(this::write, 0, WRITE_MILLIS, TimeUnit.MILLISECONDS);
        judging.scheduleWithFixedDelay(
                this::poll, DiskFailureDetector.POLL_MILLIS, DiskFailureDetector.POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * What is wrong with the disk; the node leads nothing until this is empty again, half a minute after the disk is
     * well.
     */
    public Optional<DiskTrouble> trouble() {
        return trouble;
    }

    /**
     * Calls {@code listener} when the disk becomes sick or well, on the thread that judges it; it must not touch the
     * disk.
     */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    private void write() {
        synchronized (detector) {
            detector.begun();
        }
        try {
            probe.write();
            synchronized (detector) {
                detector.ended();
            }
        } catch (IOException | RuntimeException e) {
            synchronized (detector) {
                // A full disk is not sick, and looked after by DiskSpaceMonitor. Without a descriptor the disk was not tried.
                if (capacity.level() == DiskCapacity.Level.FULL || FileDescriptors.isShortage(e)) {
                    detector.ended();
                } else {
                    detector.failed(reason(e), clock.epochMillis());
                }
            }
        }
    }

    private static String reason(Exception failure) {
        return failure instanceof FileSystemException file && file.getReason() != null ? file.getReason() : failure.getMessage();
    }

    private void poll() {
        Optional<DiskTrouble> now;
        synchronized (detector) {
            detector.poll(clock.epochMillis());
            now = detector.trouble();
        }
        if (now.equals(trouble)) {
            return;
        }
        trouble = now;
        now.ifPresentOrElse(sick -> ban.impose(BAN_CAUSE, "its disk is sick: " + sick.what()), () -> ban.lift(BAN_CAUSE));
        listeners.forEach(Runnable::run);
    }

    /** Waits a little for a write that is under way. */
    @Override
    public void close() {
        judging.shutdown();
        writing.shutdown();
        try {
            writing.awaitTermination(STOP_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
