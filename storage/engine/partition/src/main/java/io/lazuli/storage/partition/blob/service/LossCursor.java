package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.partition.blob.BlobRows;
import io.lazuli.storage.partition.blob.service.LostBlob.Part;
import io.lazuli.storage.partition.directory.TableEntry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a {@link LostBlobSearch} goes on. Clients hold it as a marker, so any node can serve the next page.
 *
 * @param account empty before the first
 * @param entryKey the first key of the account's directory that is not finished
 * @param containerNumber of the container to which the other components apply
 * @param chunk how many chunks of the row are checked
 * @param unfinished what was found so far of the blob in whose rows the cursor stands; it is reported at the blob's end
 */
record LossCursor(String account, String entryKey, long containerNumber, byte[] row, long chunk, Optional<LostBlob> unfinished) {

    private static final int VERSION = 1;
    private static final long NO_CONTAINER = -1;
    private static final Pattern ACCOUNT = Pattern.compile("[!-~]{0,100}");
    private static final Pattern ENTRY_KEY = Pattern.compile("\\p{ASCII}{0,300}");
    /** The longest name in UTF-8, and what follows it in a key. */
    private static final int MAX_ROW_BYTES = 4 * BlobLimits.MAX_NAME_CHARS + 100;

    static LossCursor before(String account, String entryKey) {
        return new LossCursor(account, entryKey, NO_CONTAINER, BlobRows.from(""), 0, Optional.empty());
    }

    /** Starts at the container's first row, unless the cursor is in that container already. */
    LossCursor in(TableEntry container) {
        return container.number() == containerNumber ? this
                : new LossCursor(account, container.key(), container.number(), BlobRows.from(""), 0, Optional.empty());
    }

    LossCursor at(byte[] nextRow, long nextChunk, Optional<LostBlob> found) {
        return new LossCursor(account, entryKey, containerNumber, nextRow, nextChunk, found);
    }

    LossCursor behind(TableEntry container) {
        return before(account, container.key() + '\0');
    }

    String marker() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeUTF(account);
            out.writeUTF(entryKey);
            out.writeLong(containerNumber);
            out.writeUTF(BlobKeys.marker(row));
            out.writeLong(chunk);
            if (unfinished.isPresent()) {
                out.writeUTF(unfinished.get().container());
                out.writeUTF(unfinished.get().name());
                out.writeBoolean(unfinished.get().gone());
                out.writeUTF(unfinished.get().parts().stream().map(Part::name).collect(Collectors.joining(",")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
    }

    /** @throws StorageException InvalidMarker unless the text is a marker, or is empty for the start */
    static LossCursor parse(String marker) {
        if (marker.isEmpty()) {
            return before("", "");
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(Base64.getUrlDecoder().decode(marker)))) {
            int version = in.readByte();
            String account = in.readUTF();
            LossCursor cursor = new LossCursor(account, in.readUTF(), in.readLong(), BlobKeys.ofMarker(in.readUTF()),
                    in.readLong(), in.available() == 0 ? Optional.empty() : Optional.of(readBlob(account, in)));
            if (version != VERSION || !ACCOUNT.matcher(account).matches() || !ENTRY_KEY.matcher(cursor.entryKey).matches()
                    || cursor.row.length > MAX_ROW_BYTES || cursor.chunk < 0) {
                throw new StorageException(StorageErrorCode.INVALID_MARKER);
            }
            return cursor;
        } catch (IOException | IllegalArgumentException e) {
            throw new StorageException(StorageErrorCode.INVALID_MARKER);
        }
    }

    private static LostBlob readBlob(String account, DataInputStream in) throws IOException {
        return new LostBlob(account, in.readUTF(), in.readUTF(), in.readBoolean(),
                Stream.of(in.readUTF().split(",")).map(Part::valueOf).collect(Collectors.toSet()));
    }
}
