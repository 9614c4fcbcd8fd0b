package io.lazuli.host.disk;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the logs of all instances and runs of a node together. Each log has a limit of its own, but logs outlast their roles, so
 * their number has none. The deployment with the most bytes loses its oldest file first. Blocks.
 *
 * @param directory has {@code instances/DEPLOYMENT} and {@code runs/DEPLOYMENT.ROLE}
 */
record LogTrimmer(Path directory) {

    private static final Logger LOG = LoggerFactory.getLogger(LogTrimmer.class);

    private record LogFile(Path path, long bytes, FileTime modified) {}

    /** The logs of one deployment. */
    private static final class Logs extends SimpleFileVisitor<Path> {
        final Queue<LogFile> files = new PriorityQueue<>(Comparator.comparing(LogFile::modified));
        long bytes;

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            files.add(new LogFile(file, attributes.size(), attributes.lastModifiedTime()));
            bytes += attributes.size();
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) {
            LOG.debug("{} is not counted", file, failure);
            return FileVisitResult.CONTINUE;
        }
    }

    /** A failure is logged, because the watch over the disk must go on. */
    void trimTo(long maxBytes) {
        try {
            Queue<Logs> largestFirst = new PriorityQueue<>(Comparator.<Logs>comparingLong(logs -> logs.bytes).reversed());
            largestFirst.addAll(list());
            long totalBytes = largestFirst.stream().mapToLong(logs -> logs.bytes).sum();
            if (totalBytes > maxBytes) {
                LOG.warn("The logs of roles take {} MiB, and are cut down to {} MiB", totalBytes >> 20, maxBytes >> 20);
            }
            while (totalBytes > maxBytes) {
                Logs largest = largestFirst.remove();
                LogFile oldest = largest.files.remove();
                Files.deleteIfExists(oldest.path());
                largest.bytes -= oldest.bytes();
                totalBytes -= oldest.bytes();
                largestFirst.add(largest);
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("The logs in {} cannot be cut down: {}", directory, e.toString());
        }
    }

    private Collection<Logs> list() throws IOException {
        Map<String, Logs> byDeployment = new HashMap<>();
        for (Path kind : List.of(directory.resolve("instances"), directory.resolve("runs"))) {
            for (Path top : DurableFiles.listIfPresent(kind)) {
                String deployment = top.getFileName().toString().split("\\.", 2)[0];
                Files.walkFileTree(top, byDeployment.computeIfAbsent(deployment, name -> new Logs()));
            }
        }
        return byDeployment.values();
    }
}
