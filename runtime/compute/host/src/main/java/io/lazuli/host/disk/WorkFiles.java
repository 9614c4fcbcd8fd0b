package io.lazuli.host.disk;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the working directories of a node while roles change them. It follows no link. Blocks. */
final class WorkFiles extends SimpleFileVisitor<Path> {

    private static final Logger LOG = LoggerFactory.getLogger(WorkFiles.class);
    /** Of one directory whose lengths count. What lies beyond is not counted. */
    private static final int MAX_FILES = 1_000_000;
    /** A file takes whole blocks, and this is their usual size. */
    private static final long BLOCK_BYTES = 4_096;

    private long bytes;
    private int files;
    private boolean denied;

    private WorkFiles() {}

    /** @param host has {@code instances/DEPLOYMENT.ROLE.RUN}, the like in {@code takeovers}, and {@code work/DEPLOYMENT} */
    static Map<FileOwner, HeldSpace> spaceByOwner(Path host) throws IOException {
        Map<Path, FileOwner> owners = new HashMap<>();
        List<Path> runs = new ArrayList<>(DurableFiles.listIfPresent(host.resolve("instances")));
        runs.addAll(DurableFiles.listIfPresent(host.resolve("takeovers")));
        for (Path run : runs) {
            String[] parts = run.getFileName().toString().split("\\.", 3);
            if (parts.length == 3) {
                owners.put(run, new FileOwner(parts[0], parts[1]));
            }
        }
        for (Path shared : DurableFiles.listIfPresent(host.resolve("work"))) {
            owners.put(shared, new FileOwner(shared.getFileName().toString(), ""));
        }
        return spaceByOwner(owners);
    }

    /** Without GNU {@code find}, as on macOS, it counts lengths. */
    static Map<FileOwner, HeldSpace> spaceByOwner(Map<Path, FileOwner> owners) throws IOException {
        Map<Path, HeldSpace> usages = new HashMap<>();
        try {
            usages.putAll(DiskWalk.heldSpace(owners.keySet()));
        } catch (IOException e) {
            LOG.debug("The lengths of files count in place of their blocks", e);
            for (Path directory : owners.keySet()) {
                usages.put(directory, HeldSpace.of(bytesBelow(directory)));
            }
        }
        Map<FileOwner, HeldSpace> spaces = new HashMap<>();
        usages.forEach((directory, usage) -> spaces.merge(owners.get(directory), usage, HeldSpace::plus));
        return spaces;
    }

    private static long bytesBelow(Path directory) throws IOException {
        WorkFiles count = new WorkFiles();
        Files.walkFileTree(directory, count);
        if (count.denied && IdSpace.get().exists()) {
            try {
                return Math.max(count.bytes, OwnedFiles.bytes(directory));
            } catch (IOException e) {
                LOG.warn("The private files in {} are not counted: {}", directory, e.getMessage());
            }
        }
        return count.bytes;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return visitFile(directory, attributes);
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        bytes += Math.ceilDiv(attributes.size(), BLOCK_BYTES) * BLOCK_BYTES;
        return ++files < MAX_FILES ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
        return postVisitDirectory(file, failure);
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, IOException failure) {
        if (failure != null) {
            denied |= failure instanceof AccessDeniedException;
            LOG.debug("{} is not counted", directory, failure);
        }
        return FileVisitResult.CONTINUE;
    }
}
