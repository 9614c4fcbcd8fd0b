package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Finds the archives that are cut off in a way that {@code pg_restore} does not report. */
final class ArchiveCheck {

    private static final int TAR_BLOCK_BYTES = 512;
    private static final int TAR_SIZE_OFFSET = 124;
    private static final int TAR_SIZE_BYTES = 12;
    private static final int ZSTD_MARK = 0x28B52FFD;
    /** By the two bits of a frame's descriptor; see RFC 8878. */
    private static final int[] ZSTD_DICTIONARY_BYTES = {0, 1, 2, 4};
    private static final int[] ZSTD_SIZE_BYTES = {0, 2, 4, 8};

    private ArchiveCheck() {}

    /** It goes from member to member until the empty block. */
    static void ofTar(InputStream archive) throws IOException {
        DataInputStream in = new DataInputStream(archive);
        byte[] header = new byte[TAR_BLOCK_BYTES];
        for (in.readFully(header); header[0] != 0; in.readFully(header)) {
            // From 8 GiB on the size is binary, and below in octal digits.
            boolean binary = header[TAR_SIZE_OFFSET] < 0;
            long size = 0;
            for (int i = TAR_SIZE_OFFSET + (binary ? 1 : 0); i < TAR_SIZE_OFFSET + TAR_SIZE_BYTES; i++) {
                size = binary ? size << 8 | header[i] & 0xFF : header[i] >= '0' ? size << 3 | header[i] & 7 : size;
            }
            in.skipNBytes(size + Math.floorMod(-size, TAR_BLOCK_BYTES));
        }
    }

    static void ofDirectory(Path directory, Console console) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, DirectoryView.FILES)) {
            for (Path file : files) {
                console.progress("checking the files");
                if (!isWhole(file)) {
                    throw new CliException("the dump is cut off or damaged in its file " + file.getFileName());
                }
            }
        }
    }

    /** A large object without compression has no mark at its end. */
    private static boolean isWhole(Path file) throws IOException {
        String name = file.getFileName().toString();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            if (name.endsWith(".gz")) {
                new GZIPInputStream(in, ImportFile.HEAD_BYTES).transferTo(OutputStream.nullOutputStream());
                return true;
            }
            if (name.endsWith(".zst")) {
                return hasWholeFrame(new DataInputStream(in));
            }
            byte[] end = name.endsWith(".lz4") ? new byte[4] : name.matches("\\d+\\.dat") ? new byte[] {'\n', '\n'} : new byte[0];
            in.skipNBytes(Files.size(file) - end.length);
            return Arrays.equals(end, in.readAllBytes());
        } catch (EOFException | ZipException e) {
            return false;
        }
    }

    /** It goes from block to block until the last one. */
    private static boolean hasWholeFrame(DataInputStream in) throws IOException {
        if (in.readInt() != ZSTD_MARK) {
            return false;
        }
        int descriptor = in.readUnsignedByte();
        boolean singleSegment = (descriptor & 0x20) != 0;
        int sizeBytes = ZSTD_SIZE_BYTES[descriptor >> 6];
        in.skipNBytes(ZSTD_DICTIONARY_BYTES[descriptor & 3] + (singleSegment ? Math.max(1, sizeBytes) : 1 + sizeBytes));
        int block;
        do {
            block = in.readUnsignedByte() | in.readUnsignedByte() << 8 | in.readUnsignedByte() << 16;
            boolean repeatsOneByte = (block >> 1 & 3) == 1;
            in.skipNBytes(repeatsOneByte ? 1 : block >> 3);
        } while ((block & 1) == 0);
        return true;
    }
}
