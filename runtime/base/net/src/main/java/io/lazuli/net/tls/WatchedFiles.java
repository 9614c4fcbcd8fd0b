package io.lazuli.net.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A value that is read from files, and read again when they have changed. What cannot be used leaves the former value in place.
 * It goes by the content, because certbot and Kubernetes replace links, and copies may keep their times. One thread polls.
 */
final class WatchedFiles<T> {

    private static final int MAX_COMPARED_BYTES = 4 << 20;

    /** Makes the value of the files, or says why they cannot be used. */
    interface Reader<T> {
        T read(Optional<T> former) throws IOException;
    }

    private final List<Path> files;
    private final Reader<T> reader;
    private long seenChecksum;
    private long readChecksum;
    private volatile Optional<T> value = Optional.empty();
    private volatile Optional<String> problem = Optional.empty();

    WatchedFiles(List<Path> files, Reader<T> reader) {
        this.files = files;
        this.reader = reader;
        seenChecksum = checksum();
        read();
    }

    /**
     * Reads files that have stayed the same since the last call: a writer may be between two files, or two certificates of a
     * chain. Returns whether the value is new.
     */
    boolean poll() {
        long before = seenChecksum;
        seenChecksum = checksum();
        return seenChecksum == before && (seenChecksum != readChecksum || problem.isPresent()) && read();
    }

    Optional<T> value() {
        return value;
    }

    /** Why the files cannot be used as they are now. */
    Optional<String> problem() {
        return problem;
    }

    private boolean read() {
        readChecksum = seenChecksum;
        try {
            value = Optional.of(reader.read(value));
            problem = Optional.empty();
            return true;
        } catch (IOException e) {
            problem = Optional.of(e.getMessage());
            return false;
        }
    }

    private long checksum() {
        CRC32C checksum = new CRC32C();
        for (Path file : files) {
            try (InputStream in = Files.newInputStream(file)) {
                checksum.update(in.readNBytes(MAX_COMPARED_BYTES));
            } catch (IOException e) {
                // The reader meets the same failure, and tells it.
                checksum.update(e.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        return checksum.getValue();
    }
}
