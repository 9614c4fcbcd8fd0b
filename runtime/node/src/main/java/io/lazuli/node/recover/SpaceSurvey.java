package io.lazuli.node.recover;

import io.lazuli.database.copy.CopyRecord;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.recovery.SurvivingReplica;
import io.lazuli.storage.store.recovery.SurvivingRows;
import io.lazuli.volume.keeper.VolumeRecovery;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Measures the files and file systems for a {@link SpacePlan}. */
final class SpaceSurvey {

    /** A node keeps at most one of so many parts of a disk free of chunks. */
    private static final int RESERVED_PARTS = 3;

    private SpaceSurvey() {}

    /** Adds up the largest copy of each group's rows, of each database and of each volume. */
    static long rowAndDatabaseBytes(List<SurvivingReplica> replicas, List<Path> nodes) throws IOException {
        Map<String, Long> largest = new HashMap<>();
        for (SurvivingReplica replica : replicas) {
            for (SurvivingRows rows : replica.rows()) {
                largest.merge("group " + replica.group(), treeBytes(rows.database()), Math::max);
            }
        }
        for (Path node : nodes) {
            VolumeRecovery.bytesOfImages(node).forEach((id, bytes) -> largest.merge(id, bytes, Math::max));
            for (Path copies : List.of(node.resolve(CopyRecord.DIRECTORY), node.resolve(VolumeRecovery.DIRECTORY))) {
                for (Path copy : DurableFiles.listIfPresent(copies)) {
                    largest.merge(copy.getFileName().toString(), treeBytes(copy), Math::max);
                }
            }
        }
        return largest.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Adds up the extents in these directories of chunks, without reading them. */
    static long fileBytes(List<Path> chunkDirectories) throws IOException {
        long bytes = 0;
        for (Path directory : chunkDirectories) {
            bytes += treeBytes(directory.resolve("extents"));
        }
        return bytes;
    }

    /** The path need not exist. What an interrupted recovery has left there counts as free. */
    static SpacePlan.Target target(Path path, long configuredReserveBytes) throws IOException {
        Path existing = Stream.iterate(path.toAbsolutePath(), Path::getParent).filter(Files::exists).findFirst().orElseThrow();
        DataDisk disk = DataDisk.of(existing);
        return new SpacePlan.Target(path, Files.getAttribute(existing, "unix:dev"),
                disk.freeBytes() + treeBytes(NewDisks.unfinished(path)),
                disk.reserveBytes(configuredReserveBytes, RESERVED_PARTS));
    }

    /** Files that cannot be read count as empty. The steps that need them report them. */
    private static long treeBytes(Path root) throws IOException {
        AtomicLong bytes = new AtomicLong();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes.addAndGet(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                return FileVisitResult.CONTINUE;
            }
        });
        return bytes.get();
    }
}
