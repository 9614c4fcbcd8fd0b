package io.lazuli.testing.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A disk that can lose its power: an ext4 in an image file. What was not synced is gone then, as on a real one, where
 * {@code kill -9} leaves it with the system. Needs the right to mount.
 */
public final class PowerDisk implements AutoCloseable {

    /** Three nodes share it, and a restore of a database leaves several reserves free. The image is sparse. */
    private static final long SIZE_BYTES = 8L << 30;
    /** EXT4_IOC_SHUTDOWN without a flush of the journal (EXT4_GOING_FLAGS_NOLOGFLUSH). */
    private static final String SHUTDOWN = """
            import fcntl, os, struct, sys
            fcntl.ioctl(os.open(sys.argv[1], os.O_RDONLY), 0x8004587D, struct.pack("I", 2))
            """;

    private final Path image;
    private final Path root;
    private boolean mounted;

    private PowerDisk(Path image, Path root) {
        this.image = image;
        this.root = root;
    }

    public static PowerDisk mount() throws IOException {
        PowerDisk disk = new PowerDisk(Files.createTempFile("lazuli-power", ".ext4"), Files.createTempDirectory("lazuli-power"));
        try {
            try (RandomAccessFile file = new RandomAccessFile(disk.image.toFile(), "rw")) {
                file.setLength(SIZE_BYTES);
            }
            SystemCommands.run("mkfs.ext4", "-q", "-F", disk.image.toString());
            disk.mountAgain();
            return disk;
        } catch (IOException e) {
            disk.close();
            throw e;
        }
    }

    public Path root() {
        return root;
    }

    /** From now on every access fails, and only what was synced before is in the image. */
    public void cutPower() throws IOException {
        SystemCommands.run("python3", "-c", SHUTDOWN, root.toString());
    }

    /** The power is back. Nobody may use the disk any more that did before. */
    public void restart() throws IOException {
        SystemCommands.run("umount", root.toString());
        mounted = false;
        mountAgain();
    }

    private void mountAgain() throws IOException {
        SystemCommands.run("mount", "-o", "loop", image.toString(), root.toString());
        mounted = true;
    }

    @Override
    public void close() throws IOException {
        if (mounted) {
            SystemCommands.run("umount", root.toString());
            mounted = false;
        }
        Files.deleteIfExists(root);
        Files.deleteIfExists(image);
    }
}
