package io.lazuli.cli.context;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.function.Supplier;

/** A file that only its owner can read, from its first byte on. It is replaced as a whole, so readers need no lock. */
public record PrivateFile(Path path) {

    /** Longer than a command needs to renew a token. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(20);

    /** Does the work while no other thread or process changes the file. */
    public <T> T locked(Supplier<T> work) {
        // A process can hold the lock of a file only once.
        synchronized (PrivateFile.class) {
            try {
                DurableFiles.createDirectories(path.getParent());
                try (FileChannel lock = FileChannel.open(sibling(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                    await(lock);
                    return work.get();
                }
            } catch (IOException e) {
                throw cannotWrite(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CliException("interrupted");
            }
        }
    }

    private void await(FileChannel lock) throws IOException, InterruptedException {
        long begunNanos = System.nanoTime();
        while (lock.tryLock() == null) {
            if (System.nanoTime() - begunNanos > MAX_WAIT.toNanos()) {
                throw new CliException("another command holds " + sibling(".lock") + "; end it, or let it go on");
            }
            Thread.sleep(POLL);
        }
    }

    /** To be called within {@link #locked}, as the next one. */
    public void replace(String text) {
        try {
            Path fresh = sibling(".new");
            Files.deleteIfExists(fresh);
            Files.createFile(fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            DurableFiles.moveInto(Files.writeString(fresh, text), path);
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    /** Returns whether it was there. */
    public boolean delete() {
        try {
            return Files.deleteIfExists(path);
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private CliException cannotWrite(IOException e) {
        return new CliException("cannot write " + path + ": " + e);
    }

    private Path sibling(String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
