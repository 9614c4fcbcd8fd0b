package io.lazuli.host.disk;

import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the deleted files that processes of roles still have open, by Linux' {@code /proc}. Blocks. */
final class DeletedFiles {

    private static final Logger LOG = LoggerFactory.getLogger(DeletedFiles.class);
    /** Device, inode, sectors, and the directory of the process' descriptors. */
    private static final String FORMAT = "%D %i %b %H\\n";
    private static final int FIELDS = 4;
    /** More are not counted. */
    private static final int MAX_FILES = 100_000;

    private final long device;
    private final Map<String, FileOwner> owners = new HashMap<>();
    private final Map<String, Set<Long>> overlays = new HashMap<>();
    private final Set<String> counted = new HashSet<>();
    private final Map<FileOwner, Long> bytes = new HashMap<>();

    private DeletedFiles(long device) {
        this.device = device;
    }

    /** @param host only the files on its disk count, and so none in memory */
    static Map<FileOwner, Long> bytesByOwner(Path host, Map<Long, InstanceKey> processes) throws IOException {
        if (processes.isEmpty()) {
            return Map.of();
        }
        DeletedFiles files = new DeletedFiles((long) Files.getAttribute(host, "unix:dev"));
        processes.forEach((pid, key) -> files.owners.put("/proc/" + pid + "/fd", FileOwner.of(key)));
        try {
            // The node itself sees the descriptors of its own user, and the root of its user namespace those of images.
            for (List<String> prefix : Stream.of(List.<String>of(), DiskWalk.privilegedPrefix()).distinct().toList()) {
                DiskWalk.find(prefix, Stream.of(List.of("-L"), files.owners.keySet(),
                        List.of("-maxdepth", "1", "-type", "f", "-links", "0", "-printf", FORMAT)).flatMap(Collection::stream),
                        files::count);
            }
        } catch (IOException e) {
            LOG.warn("Deleted files that roles have open are not counted: {}", e.toString());
        }
        return files.bytes;
    }

    private void count(String line) {
        String[] fields = line.split(" ", FIELDS);
        long fileDevice = Long.parseUnsignedLong(fields[0]);
        long allocatedBytes = Long.parseLong(fields[2]) * DiskUsage.SECTOR_BYTES;
        if (allocatedBytes > 0 && counted.size() < MAX_FILES
                && (fileDevice == device || overlays.computeIfAbsent(fields[3], DeletedFiles::overlaysOf).contains(fileDevice))
                && counted.add(fields[0] + " " + fields[1])) {
            bytes.merge(owners.get(fields[3]), allocatedBytes, DiskUsage::sum);
        }
    }

    /** The overlay of a package or an image has a device of its own, but writes to the node's disk. */
    private static Set<Long> overlaysOf(String descriptors) {
        try (Stream<String> mounts = Files.lines(Path.of(descriptors).resolveSibling("mountinfo"), StandardCharsets.ISO_8859_1)) {
            return mounts.filter(mount -> mount.contains(" - overlay ")).map(mount -> deviceOf(mount.split(" ", FIELDS)[2]))
                    .collect(Collectors.toSet());
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("The process of {} has ended", descriptors, e);
            return Set.of();
        }
    }

    /** Encodes {@code major:minor} as makedev(3) does. The major number of an overlay is 0. */
    private static long deviceOf(String numbers) {
        long minor = Long.parseLong(numbers.substring(numbers.indexOf(':') + 1));
        return (minor & 0xff) | (minor & ~0xffL) << 12;
    }
}
