package io.lazuli.backup.pack;

import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.destination.Destination;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * What a pack holds. It is written after its pack; a pack without an index does not count. gzip's CRC protects it.
 *
 * @param crc32 of the whole pack, for the sake of its tar headers
 */
public record PackIndex(int version, int lengthBytes, long crc32, List<Piece> pieces) {

    static final int VERSION = 1;
    private static final int MAX_FILE_BYTES = 8 << 20;

    /** @param offset of its first byte in the pack */
    public record Piece(String name, int offset, int lengthBytes, String sha256) {

        /** Empty if the pack does not have the bytes that were written. */
        public Optional<byte[]> cutFrom(byte[] pack) {
            return isIntactIn(pack) ? Optional.of(Arrays.copyOfRange(pack, offset, offset + lengthBytes)) : Optional.empty();
        }

        public boolean isIntactIn(byte[] pack) {
            return (long) offset + lengthBytes <= pack.length && Sha256.of(pack, offset, lengthBytes).equals(sha256);
        }

        private boolean isWellFormed() {
            return name != null && offset >= 0 && lengthBytes > 0 && sha256 != null && FileDigest.isDigest(sha256);
        }
    }

    /**
     * Empty if there is no index.
     *
     * @throws DamageException if it is not what was written
     */
    public static Optional<PackIndex> read(Destination destination, String pack) {
        String file = PackFiles.indexFile(pack);
        return destination.read(file, 0, MAX_FILE_BYTES).map(bytes -> parse(Gzip.expand(bytes, file), file));
    }

    private static PackIndex parse(byte[] json, String file) {
        PackIndex index;
        try {
            index = TransferJson.MAPPER.readValue(json, PackIndex.class);
        } catch (IOException e) {
            throw new DamageException(file + " is no index");
        }
        if (index == null || index.version != VERSION || index.pieces == null
                || !index.pieces.stream().allMatch(piece -> piece != null && piece.isWellFormed())) {
            throw new DamageException(file + " is no index of version " + VERSION);
        }
        return index;
    }

    public static long crc32(byte[] pack, int lengthBytes) {
        CRC32 crc = new CRC32();
        crc.update(pack, 0, lengthBytes);
        return crc.getValue();
    }

    void write(Destination destination, String pack) {
        destination.write(PackFiles.indexFile(pack), Gzip.compress(TransferJson.bytes(this)));
    }
}
