package io.lazuli.storage.chunk.disks;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The settings {@code lazuli.node.disks} and {@code lazuli.chunk.disks}, which {@code reference.conf} explains.
 *
 * @param pollMillis how often each disk's marker, orders and numbers are read
 * @param stallMillis after this time without an answer, writes go to another disk
 */
public record DiskSettings(
        List<Path> paths, long moveBytesPerSecond, long timeoutMillis, long openTimeoutMillis, long pollMillis,
        long stallMillis) {

    private static final String PATHS_KEY = "lazuli.node.disks";
    private static final int MAX_DISKS = 32;
    private static final long POLL_MILLIS = 500;
    private static final long STALL_MILLIS = 2_000;

    /** It touches no disk, since one may hang. */
    public static DiskSettings of(Config config, Path dataDirectory) {
        SettingsReader root = new SettingsReader(config);
        List<Path> paths = new ArrayList<>();
        for (String text : root.strings(PATHS_KEY)) {
            if (!text.matches("/\\P{Cc}*") || List.of(text.split("/")).contains("..")) {
                throw new SettingsException(PATHS_KEY, "must list absolute paths without '..' and control characters, unlike '"
                        + text.replaceAll("\\p{Cc}", "?") + "'");
            }
            paths.add(Path.of(text).normalize());
        }
        conflict(paths, dataDirectory).ifPresent(conflict -> {
            throw new SettingsException(PATHS_KEY, "is wrong: " + conflict);
        });
        SettingsReader reader = root.under("lazuli.chunk.disks");
        return new DiskSettings(List.copyOf(paths), reader.bytesIn("move-per-second", 1L << 10, 1L << 40),
                reader.millisIn("timeout", STALL_MILLIS, 3_600_000), reader.millisIn("open-timeout", STALL_MILLIS, 86_400_000),
                POLL_MILLIS, STALL_MILLIS);
    }

    /** Says why one node cannot have these further disks. All paths are absolute and normalized. */
    public static Optional<String> conflict(List<Path> paths, Path dataDirectory) {
        if (paths.size() > MAX_DISKS) {
            return Optional.of("a node can have at most " + MAX_DISKS + " further disks");
        }
        for (Path path : paths) {
            if (path.startsWith(dataDirectory) || dataDirectory.startsWith(path)) {
                return Optional.of(path + " overlaps the data directory " + dataDirectory);
            }
            if (Collections.frequency(paths, path) > 1) {
                return Optional.of(path + " is named twice");
            }
            for (Path other : paths) {
                if (!path.equals(other) && path.startsWith(other)) {
                    return Optional.of(path + " lies within the disk " + other);
                }
            }
        }
        return Optional.empty();
    }
}
