package io.lazuli.storage.store.files;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.kernel.files.DamagedFileException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Reads files of replicas, and tells damage from other failures. A file that is missing, or that opens and cannot be read, is
 * damaged. One that does not open is not: the process may lack the permission or a file descriptor.
 */
public final class StoredFiles {

    private static final int MAX_SMALL_FILE_BYTES = 64 << 20;

    private StoredFiles() {}

    /** The content of a small file that must exist. */
    public static byte[] read(Path file) throws IOException {
        try (InputStream in = open(file)) {
            try {
                return in.readNBytes(MAX_SMALL_FILE_BYTES);
            } catch (IOException e) {
                throw unreadable(file, e);
            }
        }
    }

    /** As {@link #read}. Bytes that are no UTF-8 become replacement characters. */
    public static String readText(Path file) throws IOException {
        return new String(read(file), StandardCharsets.UTF_8);
    }

    /** The decimal number that a file holds alone. */
    public static long readNumber(Path file) throws IOException {
        String text = readText(file).strip();
        if (!text.matches("-?[0-9]{1,18}")) {
            throw new DamagedFileException(file, "it does not hold a number");
        }
        return Long.parseLong(text);
    }

    /**
     * A file of the consensus library: the name of a protobuf message and the message, each behind its length. The library's
     * own reader would allocate whatever a damaged length says.
     */
    public static <M extends Message> M readMessage(Path file, M prototype, Class<M> type) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(read(file));
        byte[] name = prototype.getDescriptorForType().getFullName().getBytes(StandardCharsets.UTF_8);
        int headBytes = 2 * Integer.BYTES + name.length;
        ByteBuffer head = ByteBuffer.allocate(headBytes).putInt(name.length).put(name).putInt(content.limit() - headBytes).flip();
        if (content.limit() < headBytes || !content.slice(0, headBytes).equals(head)) {
            throw new DamagedFileException(file, "its header or length is wrong");
        }
        try {
            return type.cast(prototype.getParserForType().parseFrom(content.position(headBytes)));
        } catch (InvalidProtocolBufferException e) {
            throw new DamagedFileException(file, "it cannot be decoded");
        }
    }

    /** Whether RocksDB says that a file's content is wrong. It also says so of some files that it could not open. */
    public static boolean isCorruption(RocksDBException failure) {
        return failure.getStatus() != null && failure.getStatus().getCode() == Status.Code.Corruption
                && !FileDescriptors.isShortage(failure);
    }

    /** What it means that RocksDB could not read one file. */
    public static IOException ofFile(Path file, RocksDBException failure) {
        try (InputStream in = open(file)) {
            if (isCorruption(failure)) {
                return new DamagedFileException(file, failure.getMessage());
            }
            try {
                in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                return unreadable(file, e);
            }
            return new IOException("cannot read " + file + ": " + failure.getMessage(), failure);
        } catch (IOException e) {
            return e;
        }
    }

    /** What it means that RocksDB could not read a database which it had opened read-only, so without a lock or a write. */
    public static IOException ofDatabase(Path directory, RocksDBException failure) {
        if (FileDescriptors.isShortage(failure)) {
            return new IOException("cannot read " + directory + ": " + failure.getMessage(), failure);
        }
        try {
            for (Path file : list(directory)) {
                if (Files.isRegularFile(file)) {
                    Files.newInputStream(file).close();
                }
            }
            return new DamagedFileException(directory, failure.getMessage());
        } catch (IOException e) {
            return e;
        }
    }

    /** Empty if there is no such directory. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static InputStream open(Path file) throws IOException {
        try {
            return Files.newInputStream(file);
        } catch (NoSuchFileException e) {
            throw new DamagedFileException(file, "it is missing");
        }
    }

    private static DamagedFileException unreadable(Path file, IOException failure) {
        return new DamagedFileException(file, "it cannot be read (" + failure.getMessage() + ")");
    }
}
