package io.lazuli.backup.destination;

import io.lazuli.api.backup.BackupException;
import io.lazuli.backup.work.Ticker;
import io.lazuli.net.client.Trust;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Where backups are kept: files with names such as {@code packs/ID.tar}. A call sees what all calls that ended before it did.
 * Calls block, may come from several threads, and fail with {@link BackupException}. {@code toString()} names the place without
 * any secret.
 */
public interface Destination extends AutoCloseable {

    /** @param modified by the destination's own clock */
    record Listed(String name, long lengthBytes, Instant modified) {}

    /**
     * Touches neither disk nor network.
     *
     * @param text a folder, or the URL of a container with an optional prefix: {@code http(s)://HOST/ACCOUNT/CONTAINER/PREFIX} or
     *     {@code https://ACCOUNT.blob.DOMAIN/CONTAINER/PREFIX}, with or without a shared access signature as its query
     * @param accountKey Base64; used for a URL without a signature
     */
    static Destination of(String text, Optional<String> accountKey) {
        return of(text, accountKey, Trust.PUBLIC_ROOTS);
    }

    /** The same for a container whose certificate may be of a private CA. */
    static Destination of(String text, Optional<String> accountKey, Trust trust) {
        if (ContainerAddress.resemblesOne(text)) {
            return new ContainerDestination(ContainerAddress.parse(text), accountKey, trust, Ticker.system());
        }
        return FolderDestination.of(text);
    }

    /** Creates the folder or the container if it is missing. */
    void create();

    /** Creates or replaces a file. It appears whole, and is durable when this returns. */
    void write(String name, byte[] bytes, int lengthBytes);

    default void write(String name, byte[] bytes) {
        write(name, bytes, bytes.length);
    }

    /** Empty if there is no such file. Fewer bytes than asked for if the file ends before. */
    Optional<byte[]> read(String name, long offset, int maxBytes);

    /** The files of a directory such as {@code packs}, by name, with the directory in their names. */
    List<Listed> list(String directory);

    /** Does nothing if there is no such file. */
    void delete(String name);

    @Override
    void close();
}
