package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.volume.snapshot.TrackedDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A volume's directory in the data directory of an old node, which is only read.
 *
 * @param marker empty if it cannot be read
 */
record SurvivingDirectory(Path top, Optional<Marker> marker) {

    private static final Logger LOG = LoggerFactory.getLogger(SurvivingDirectory.class);
    private static final int MAX_ERROR_BYTES = 300;

    static SurvivingDirectory read(Path top) {
        try {
            return new SurvivingDirectory(top, new LocalVolume(top).marker());
        } catch (IOException e) {
            LOG.warn("the marker of {} cannot be read: {}", top, e.toString());
            return new SurvivingDirectory(top, Optional.empty());
        }
    }

    String id() {
        return top.getFileName().toString();
    }

    long sequence() {
        return marker.map(Marker::sequence).orElse(0L);
    }

    boolean isSpare() {
        return marker.filter(found -> found.state() == Marker.State.SPARE).isPresent();
    }

    boolean isCurrentFor(Volume volume) {
        return marker.filter(found -> !found.isBehind(volume) && found.token().equals(volume.home().token())).isPresent();
    }

    /**
     * Copies the files, but not the index, which is made again. The marker comes last, so a part is never taken for the whole.
     *
     * @return why not all was copied
     */
    Optional<String> copyTo(Path volumes, Optional<SnapshotRoot> newest) throws IOException {
        DurableFiles.createPrivateDirectory(volumes);
        Path target = Files.createDirectory(volumes.resolve(id())).toAbsolutePath();
        LocalVolume source = new LocalVolume(top);
        if (Files.exists(source.idsFile())) {
            Files.copy(source.idsFile(), new LocalVolume(target).idsFile());
        }
        List<String> command = new ArrayList<>(source.owners().commandPrefix());
        // Unlike Java, cp keeps hard links, holes, and names that are not UTF-8.
        // With -a alone it would succeed although the target has refused extended attributes.
        command.addAll(List.of("cp", "-a", "--preserve=xattr", source.data().toString(), target.toString()));
        Process copy = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (InputStream output = copy.getInputStream()) {
            String error = new String(output.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
            output.transferTo(OutputStream.nullOutputStream());
            if (copy.onExit().join().exitValue() != 0 && source.owners().isWithinReach()) {
                return Optional.of(error.lines().findFirst().orElse("cp has failed"));
            }
        }
        if (!source.owners().isWithinReach()) {
            return source.owners().problem();
        }
        TrackedDirectory.sync(target);
        if (marker.isPresent()) {
            Marker found = marker.get();
            boolean unsaved = found.state() == Marker.State.CLEAN
                    && newest.filter(root -> root.reference().equals(found.reference())).isEmpty();
            new LocalVolume(target).mark(unsaved ? found.dirty() : found);
        }
        return Optional.empty();
    }
}
