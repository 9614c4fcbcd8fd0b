package io.lazuli.host.image;

import io.lazuli.packing.image.Compression;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Reads a layer's tar within a bounded heap. Each character of a name stands for one byte, because names need not be UTF-8. The
 * library would read headers of any size, and decode the names in PAX headers.
 */
final class LayerReader extends TarArchiveInputStream {

    /** Of all headers of one entry, and also of all global headers together. */
    private static final int MAX_HEADER_BYTES = 256 << 10;
    private static final int BUFFER_BYTES = 64 << 10;

    private final Limited source;
    private final StringBuilder paxText = new StringBuilder();
    private long globalBytes;

    private LayerReader(Limited source) {
        super(source, StandardCharsets.ISO_8859_1.name());
        this.source = source;
    }

    /** @param blob plain, or compressed with gzip or zstd */
    static LayerReader of(InputStream blob) throws IOException {
        return new LayerReader(new Limited(new BufferedInputStream(Compression.decoding(blob), BUFFER_BYTES)));
    }

    /** The content of the previous entry must have been read. */
    Optional<LayerEntry> next() throws IOException {
        paxText.setLength(0);
        source.leftBytes = MAX_HEADER_BYTES;
        TarArchiveEntry header = isAtEnd() ? null : getNextEntry();
        source.leftBytes = Long.MAX_VALUE;
        if (header == null) {
            return Optional.empty();
        }
        if (!header.isCheckSumOK() || header.getRealSize() < 0) {
            throw new IOException("it is no valid tar archive");
        }
        Map<String, String> pax = paxRecords();
        return Optional.of(new LayerEntry(pax.getOrDefault("GNU.sparse.name", pax.getOrDefault("path", header.getName())),
                kindOf(header), pax.getOrDefault("linkpath", header.getLinkName()), header.getRealSize(),
                new LayerEntry.Attributes(header.getMode(), header.getLongUserId(), header.getLongGroupId(),
                        header.getLastModifiedTime().toInstant().getEpochSecond())));
    }

    /** Some tools, such as umoci, end a layer with the last byte of its last file. */
    private boolean isAtEnd() throws IOException {
        source.mark(getRecordSize());
        byte[] rest = source.readNBytes(getRecordSize());
        source.reset();
        if (rest.length < getRecordSize() && !Arrays.equals(rest, new byte[rest.length])) {
            throw new IOException("it is no valid tar archive");
        }
        return rest.length < getRecordSize();
    }

    private static LayerEntry.Kind kindOf(TarArchiveEntry header) {
        return switch (header.getLinkFlag()) {
            case TarArchiveEntry.LF_DIR -> LayerEntry.Kind.DIRECTORY;
            case TarArchiveEntry.LF_SYMLINK -> LayerEntry.Kind.SYMBOLIC_LINK;
            case TarArchiveEntry.LF_LINK -> LayerEntry.Kind.HARD_LINK;
            case TarArchiveEntry.LF_FIFO -> LayerEntry.Kind.PIPE;
            case TarArchiveEntry.LF_CHR, TarArchiveEntry.LF_BLK -> LayerEntry.Kind.DEVICE;
            default -> header.isDirectory() ? LayerEntry.Kind.DIRECTORY : LayerEntry.Kind.FILE;
        };
    }

    /** Each is {@code LENGTH KEY=VALUE} and a line feed. */
    private Map<String, String> paxRecords() {
        Map<String, String> records = new HashMap<>();
        for (int start = 0; start < paxText.length(); ) {
            int space = paxText.indexOf(" ", start);
            int end = start + Integer.parseInt(paxText, start, space, 10);
            String[] record = paxText.substring(space + 1, end - 1).split("=", 2);
            if (!record[1].isEmpty()) {
                records.put(record[0], record[1]);
            }
            start = end;
        }
        return records;
    }

    /** The library reads PAX headers through this method too. */
    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        if (count > 0 && getCurrentEntry().isPaxHeader()) {
            paxText.append(new String(buffer, offset, count, StandardCharsets.ISO_8859_1));
        } else if (count > 0 && getCurrentEntry().isGlobalPaxHeader()) {
            globalBytes += count;
            if (globalBytes > MAX_HEADER_BYTES) {
                throw headersTooLarge();
            }
        }
        return count;
    }

    private static IOException headersTooLarge() {
        return new IOException("it has headers of more than " + (MAX_HEADER_BYTES >> 10) + " KiB");
    }

    private static final class Limited extends FilterInputStream {

        private long leftBytes;

        Limited(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            charge(1);
            return in.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = in.read(buffer, offset, length);
            charge(count);
            return count;
        }

        private void charge(int count) throws IOException {
            leftBytes -= Math.max(count, 0);
            if (leftBytes < 0) {
                throw headersTooLarge();
            }
        }

        @Override
        public long skip(long count) throws IOException {
            return readNBytes(Math.clamp(count, 0, BUFFER_BYTES)).length;
        }
    }
}
