package io.lazuli.host.program;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.packages.PackageFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the files of one run are. To be closed after its processes have ended.
 *
 * @param directory the working directory
 * @param folder whether they come from the package of a folder
 */
record RunFiles(Path directory, boolean folder, Optional<Overlay> overlay) implements AutoCloseable {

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
        String inside = directory + "/";
        return PackageFiles.resolve(content(), path.startsWith(inside) ? "./" + path.substring(inside.length()) : path);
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
