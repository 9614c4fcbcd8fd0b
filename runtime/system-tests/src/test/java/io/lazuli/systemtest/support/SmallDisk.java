package io.lazuli.systemtest.support;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A small file system of a test's own, in memory. It needs the right to mount. */
public final class SmallDisk implements AutoCloseable {

    private static final int BLOCK_BYTES = 4 << 10;
    private static final int MAX_FILL_ATTEMPTS = 20;

    private final Path root;

    private SmallDisk(Path root) {
        this.root = root;
    }

    public static SmallDisk mount(int mebibytes) throws IOException, InterruptedException {
        Path root = Files.createTempDirectory("lazuli-small-disk");
        Process mount = new ProcessBuilder("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", root.toString())
                .redirectErrorStream(true).start();
        String said = new String(mount.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (mount.waitFor() != 0) {
            Files.delete(root);
            throw new IOException("no file system can be mounted here: " + said.strip());
        }
        return new SmallDisk(root);
    }

    public Path root() {
        return root;
    }

    /** As another program does that takes all that is left, also what a node gives back in the same moment. */
    public void fillUp() throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        for (int attempt = 1; ; attempt++) {
            try (OutputStream out = Files.newOutputStream(other(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                while (true) {
                    out.write(block);
                }
            } catch (IOException full) {
                if (Files.getFileStore(root).getUsableSpace() <= BLOCK_BYTES) {
                    return;
                }
                if (attempt == MAX_FILL_ATTEMPTS) {
                    throw full;
                }
            }
        }
    }

    /** The other program gives back what it took. */
    public void empty() throws IOException {
        Files.deleteIfExists(other());
    }

    private Path other() {
        return root.resolve("other");
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (new ProcessBuilder("umount", root.toString()).inheritIO().start().waitFor() == 0) {
            Files.delete(root);
        }
    }
}
