package io.lazuli.cli.disk;

import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskMarker;
import java.io.File;
import java.io.IOException;
import java.util.Optional;

/**
 * What the files of a further disk say. The commands print it as JSON.
 *
 * @param node the name of its node, or empty
 * @param open whether a node has its chunks open
 */
record DiskListing(String path, String state, String node, boolean open, long sizeBytes, long freeBytes) {

    static DiskListing of(DiskDirectory disk) throws IOException {
        Optional<DiskMarker> marker = disk.marker();
        if (marker.isEmpty()) {
            return unusable(disk, disk.isMarked() ? "damaged-marker" : "not-mounted");
        }
        String node = marker.get().owner().map(DiskMarker.Owner::name).orElse("");
        boolean open = disk.isOpen();
        File root = disk.root().toFile();
        return new DiskListing(root.getPath(), state(disk, node, open), node, open, root.getTotalSpace(), root.getUsableSpace());
    }

    static DiskListing unusable(DiskDirectory disk, String state) {
        return new DiskListing(disk.root().toString(), state, "", false, 0, 0);
    }

    private static String state(DiskDirectory disk, String node, boolean open) {
        if (disk.isEmptying()) {
            return "emptying";
        }
        if (disk.isEmptied()) {
            return "emptied";
        }
        if (node.isEmpty()) {
            return "added";
        }
        return open ? "open" : "closed";
    }
}
