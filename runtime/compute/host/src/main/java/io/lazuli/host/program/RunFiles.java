package io.lazuli.host.program;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.packages.PackageFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Where the files of one run are. To be closed after its processes have ended.
 *
 * @param directory the working directory
 * @param folder whether they come from the package of a folder
 * @param volumes their directories, by the paths at which the program sees them
 */
record RunFiles(Path directory, boolean folder, Optional<Overlay> overlay, Map<Path, Path> volumes) implements AutoCloseable {

    RunFiles(Path directory, boolean folder, Optional<Overlay> overlay) {
        this(directory, folder, overlay, Map.of());
    }

    /** Of a run whose package is not unpacked. */
    static RunFiles none(Path directory) {
        return new RunFiles(directory, false, Optional.empty());
    }

    /** Where the node finds the package's files. It does not see an overlay. */
    Path content() {
        return overlay.map(Overlay::tree).orElse(directory);
    }

    /** Where the node finds the file that the program knows by this path. */
    Path find(String path) {
        Path seen = PackageFiles.resolve(directory, path).normalize();
        for (Map.Entry<Path, Path> volume : volumes.entrySet()) {
            if (seen.startsWith(volume.getKey())) {
                return volume.getValue().resolve(volume.getKey().relativize(seen));
            }
        }
        String inside = directory + "/";
        return PackageFiles.resolve(content(), path.startsWith(inside) ? "./" + path.substring(inside.length()) : path);
    }

    /** @param file as {@link #find} has given it */
    boolean isInVolume(Path file) {
        return volumes.values().stream().anyMatch(file::startsWith);
    }

    /** Whether the file exists and is one of the package. Its path may have {@code ..} and links. */
    boolean has(Path file) {
        try {
            return file.toRealPath().startsWith(content().toRealPath());
        } catch (IOException missing) {
            return false;
        }
    }

    /** The sweep after the run removes them. */
    @Override
    public void close() {
        overlay.map(Overlay::scratch).ifPresent(WorkDirectories::letGo);
    }
}
