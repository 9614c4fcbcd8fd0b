package io.lazuli.backup.pack;

import io.lazuli.api.backup.BackupException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** gzip of what fits in memory. */
public final class Gzip {

    public static final int MAX_PLAIN_BYTES = 64 << 20;
    private static final int BUFFER_BYTES = 8 << 10;

    private Gzip() {}

    /** Refuses what {@link #expand} would not give back. */
    public static byte[] compress(byte[] plain) {
        if (plain.length > MAX_PLAIN_BYTES) {
            throw new BackupException(BackupException.Reason.FAILED,
                    "a queue, table or container has too many entries: a restore could not read their list");
        }
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed, BUFFER_BYTES)) {
            out.write(plain);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }

    /** @param name for the message of a {@link DamageException} */
    public static byte[] expand(byte[] packed, String name) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed), BUFFER_BYTES)) {
            byte[] plain = in.readNBytes(MAX_PLAIN_BYTES);
            if (in.read() >= 0) {
                throw new IOException("too long");
            }
            return plain;
        } catch (IOException e) {
            throw new DamageException(name + " cannot be decompressed");
        }
    }
}
