package io.lazuli.kernel;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The file system that a directory of this node lies on. Each part of a node asks for its own directory's, since they
 * may lie on different disks. Any thread may use it.
 */
@FunctionalInterface
public interface DataDisk {

    /** Bytes that this process may still write. */
    long freeBytes() throws IOException;

    /** The size of the file system. */
    default long totalBytes() throws IOException {
        return Long.MAX_VALUE;
    }

    /** @param directory exists */
    static DataDisk of(Path directory) throws IOException {
        // No FileStore: Java finds none in a chroot whose root is no mount point.
        File place = directory.toRealPath().toFile();
        return new DataDisk() {
            @Override
            public long freeBytes() throws IOException {
                return checked(place.getUsableSpace());
            }

            @Override
            public long totalBytes() throws IOException {
                return checked(place.getTotalSpace());
            }

            /** {@link File} says 0 when it fails. */
            private long checked(long bytes) throws IOException {
                if (bytes == 0 && place.getTotalSpace() == 0) {
                    throw new IOException("the size of the disk of " + place + " cannot be read");
                }
                return bytes;
            }
        };
    }

    /**
     * How much of the disk a part of the node leaves free: as much as is configured, but of a small disk one part in
     * {@code parts}.
     *
     * @param configuredBytes for disks that are large enough
     */
    default long reserveBytes(long configuredBytes, int parts) throws IOException {
        return Math.min(configuredBytes, totalBytes() / parts);
    }
}
