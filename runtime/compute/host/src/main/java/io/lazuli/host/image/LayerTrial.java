package io.lazuli.host.image;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.DataDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Unpacks a tiny layer as those of images are unpacked, and keeps nothing. Blocks; any thread. */
public final class LayerTrial {

    /** Only a process with capabilities can give a file to another user than root. */
    private static final int OWNER = 33;

    private LayerTrial() {}

    /** Gives the reason why it has failed, or an empty text. @param data the node's data directory */
    public static String run(Path data) {
        return run(data, IdSpace.get());
    }

    static String run(Path data, IdSpace ids) {
        try {
            LayerFiles.below(data).tryLayer(layer(), ids, new LayerBudget(new LayerDisk(DataDisk.of(data), 0), Clock.system()));
            return "";
        } catch (IOException e) {
            return Objects.toString(e.getMessage(), e.toString());
        }
    }

    private static byte[] layer() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream archive = new TarArchiveOutputStream(bytes)) {
            TarArchiveEntry file = new TarArchiveEntry("trial");
            file.setIds(OWNER, OWNER);
            archive.putArchiveEntry(file);
            archive.closeArchiveEntry();
        }
        return bytes.toByteArray();
    }
}
