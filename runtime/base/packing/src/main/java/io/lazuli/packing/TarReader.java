package io.lazuli.packing;

import io.lazuli.kernel.files.BulkInputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.utils.BoundedSeekableByteChannelInputStream;

/** A tar file, plain or with gzip, as a tree. The contents go into one spool file; no name of the archive is used on the disk. */
final class TarReader {

    private static final int BLOCK_BYTES = 512;
    private static final int MAGIC_OFFSET = 257;
    private static final int BUFFER_BYTES = 64 << 10;
    /** The library holds the headers of an entry in the heap, and global ones until the end. */
    private static final int MAX_HEADER_BYTES = 256 << 10;
    private static final int MAX_EXTENDED_HEADERS = 100;

    private final Tree tree = new Tree();
    private final FileChannel spool;
    private final long archiveBytes;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private long unpackedBytes;

    private TarReader(FileChannel spool, long archiveBytes) {
        this.spool = spool;
        this.archiveBytes = archiveBytes;
    }

    /** @param spool empty; the files of the tree can be read while it is open */
    static Tree read(Path file, FileChannel spool) throws IOException, PackingException {
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
                Metered in = new Metered(isGzip(head(file)) ? new GzipInput(raw, BUFFER_BYTES) : raw)) {
            return new TarReader(spool, Files.size(file)).read(in);
        }
    }

    static boolean isTar(Path file) throws IOException {
        String head = head(file);
        return isGzip(head) || (head.startsWith("ustar", MAGIC_OFFSET) && !head.startsWith("PK\3\4"));
    }

    private static boolean isGzip(String head) {
        return head.startsWith("\037\213");
    }

    private static String head(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(BLOCK_BYTES), StandardCharsets.ISO_8859_1);
        }
    }

    private Tree read(Metered in) throws IOException, PackingException {
        TarArchiveInputStream tar = new TarArchiveInputStream(in, StandardCharsets.ISO_8859_1.name());
        for (TarArchiveEntry entry = next(tar, in); entry != null; entry = next(tar, in)) {
            if (!entry.isCheckSumOK() || entry.getExtraPaxHeaders().size() > MAX_EXTENDED_HEADERS) {
                throw new ZipException("the header of '" + entry.getName() + "' is wrong");
            }
            PackingLimits.checkUnpacked(entry.getRealSize(), archiveBytes);
            tree.add(decoded(entry.getName()), item(entry, tar));
            PackingLimits.checkUnpacked(in.bytes, archiveBytes);
        }
        // The checksum of gzip comes after the end of the tar file.
        while (in.read(buffer, 0, buffer.length) >= 0) {
            PackingLimits.checkUnpacked(in.bytes, archiveBytes);
        }
        return tree;
    }

    private static TarArchiveEntry next(TarArchiveInputStream tar, Metered in) throws ZipException {
        in.maxBytes = in.bytes + MAX_HEADER_BYTES;
        try {
            return tar.getNextEntry();
        } catch (IOException | IllegalArgumentException e) {
            throw damaged(e);
        } finally {
            in.maxBytes = Long.MAX_VALUE;
        }
    }

    /** The library has decoded the names of extended headers, and has given the bytes of the others as characters. */
    private static String decoded(String name) {
        return name.chars().allMatch(c -> c <= 0xFF)
                ? FileNameDecoder.utf8(name.getBytes(StandardCharsets.ISO_8859_1)).orElse(name) : name;
    }

    private Item item(TarArchiveEntry entry, InputStream content) throws IOException, PackingException {
        long start = spool.position();
        for (int read = readPart(content); read >= 0; read = readPart(content)) {
            count(read);
            Channels.newOutputStream(spool).write(buffer, 0, read);
        }
        long bytes = spool.position() - start;
        if (entry.isSymbolicLink()) {
            return new Item.Link(decoded(entry.getLinkName()));
        }
        if (entry.isLink()) {
            return hardLinked(entry);
        }
        if (entry.isDirectory()) {
            return Item.Folder.of(new TreeMap<>());
        }
        return entry.isFIFO() || entry.isBlockDevice() || entry.isCharacterDevice() ? new Item.Special() : new Item.File(
                bytes, ZipReader.mode(entry.getMode()), 0, contentAt(spool, start, bytes));
    }

    private static Item.Content contentAt(FileChannel spool, long start, long bytes) {
        return () -> new BoundedSeekableByteChannelInputStream(start, bytes, spool);
    }

    private Item hardLinked(TarArchiveEntry entry) throws PackingException {
        Item original = tree.at(String.join("/", Tree.names(decoded(entry.getLinkName()))));
        if (original == null || original instanceof Item.Folder) {
            throw new PackingException("the hard link '" + decoded(entry.getName()) + "' is to '" + decoded(entry.getLinkName())
                    + "', which is no file of the archive");
        }
        count(original instanceof Item.File file ? file.bytes() : 0);
        return original;
    }

    private void count(long bytes) throws PackingException {
        unpackedBytes += bytes;
        PackingLimits.checkUnpacked(unpackedBytes, archiveBytes);
    }

    private int readPart(InputStream content) throws ZipException {
        try {
            return content.read(buffer);
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    /** Tells a fault of the archive from one of the spool's disk. */
    private static ZipException damaged(Exception cause) {
        ZipException damaged = new ZipException(cause.getMessage());
        damaged.initCause(cause);
        return damaged;
    }

    /** Counts what is read, and fails beyond a limit. */
    private static final class Metered extends BulkInputStream {

        private final InputStream in;
        private long bytes;
        private long maxBytes = Long.MAX_VALUE;

        Metered(InputStream in) {
            this.in = in;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int read = in.read(into, offset, length);
            bytes += Math.max(read, 0);
            if (bytes > maxBytes) {
                throw new ZipException("an entry has more than " + (MAX_HEADER_BYTES >> 10) + " KiB of headers");
            }
            return read;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
