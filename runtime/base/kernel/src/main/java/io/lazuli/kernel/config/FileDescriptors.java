package io.lazuli.kernel.config;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The file descriptors of this process. A shortage is {@code EMFILE} or {@code ENFILE}. It says nothing about a file or its
 * disk. Any thread.
 */
public final class FileDescriptors {

    public static final String SHORTAGE = "too few file descriptors";
    public static final String REMEDY =
            "raise the limit of open files (LimitNOFILE of the service, or ulimit -n; fs.file-max for the whole machine)"
                    + " and restart the node";

    private static final int MAX_CAUSES = 16;
    /** Java and RocksDB give only the C library's text. That of another language is added when a probe meets it. */
    private static final Set<String> TEXTS =
            new CopyOnWriteArraySet<>(Set.of("Too many open files", "No file descriptors available"));
    private static final AtomicLong SHORTAGES = new AtomicLong();
    private static volatile boolean probeHasWorked;

    private FileDescriptors() {}

    /** Whether the failure or one of its causes is a shortage. It then counts for {@link #shortages}. */
    public static boolean isShortage(Throwable failure) {
        areExhausted();
        boolean found = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
                .anyMatch(cause -> namesShortage(String.valueOf(cause.getMessage())));
        if (found) {
            SHORTAGES.incrementAndGet();
        }
        return found;
    }

    /** For the text of a failure, which may be of another process. */
    public static boolean namesShortage(String text) {
        return text.contains(SHORTAGE) || TEXTS.stream().anyMatch(text::contains);
    }

    /** Tries to get one. It touches no disk. */
    public static boolean areExhausted() {
        try {
            FileChannel.open(Path.of("/dev/null")).close();
            probeHasWorked = true;
            return false;
        } catch (IOException e) {
            // A machine may lack the device, or forbid it.
            if (probeHasWorked && e instanceof FileSystemException refused && refused.getReason() != null) {
                TEXTS.add(refused.getReason());
                SHORTAGES.incrementAndGet();
                return true;
            }
            return false;
        }
    }

    /** It grows whenever a shortage is seen. */
    public static long shortages() {
        return SHORTAGES.get();
    }

    /** 0 if it is not known. */
    public static long limit() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? Math.max(0, unix.getMaxFileDescriptorCount()) : 0;
    }

    /** 0 if it is not known. */
    public static long countOpen() {
        // Since Linux 6.2 the size is the count. The JDK lists the directory, which takes time and a descriptor.
        long told = new File("/proc/self/fd").length();
        try {
            return told == 0 && ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    ? unix.getOpenFileDescriptorCount() : told;
        } catch (InternalError notListed) {
            return areExhausted() ? limit() : 0;
        }
    }
}
