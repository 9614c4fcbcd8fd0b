package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Progress;
import io.lazuli.kernel.config.TextEncoding;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** A file to import, with the format that its content has. */
public record ImportFile(Path path, Format format) {

    /** The formats of {@code pg_dump}, and CSV. */
    public enum Format {
        PLAIN, CUSTOM, TAR, DIRECTORY, CSV;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final int HEAD_BYTES = 64 << 10;

    private static final int PROGRESS_STEP_BYTES = 1 << 20;
    private static final int TAR_MARK_OFFSET = 257;
    private static final Pattern DUMP = Pattern.compile("(?m)^-- PostgreSQL database (cluster )?dump$");
    private static final Pattern SCRIPT = Pattern.compile("(?i)\\s*(--\\s|/\\*|\\\\[a-z]{2}|\\\\!|set \\w+ *(=|to )|begin;\\s*\\n"
            + "|(create|drop) (table|schema|database|extension) [^\\n]*[(;]\\s*\\n|create table \\S+ ?\\(|insert into )");
    /** By the first bytes, in ISO 8859-1. */
    private static final Map<String, String> FOREIGN = Map.of(
            "PK\3\4", "a ZIP file or a workbook; unpack it, or save the sheet as CSV",
            "\320\317\21\340", "a workbook; save the sheet as CSV",
            "\50\265\57\375", "compressed with zstd; unpack it with 'zstd -d'",
            "\4\42\115\30", "compressed with lz4; unpack it with 'lz4 -d'",
            "\3757zXZ", "compressed with xz; unpack it with 'xz -d'",
            "BZh91AY", "compressed with bzip2; unpack it with 'bzip2 -d'",
            "%PDF-", "a PDF document; save its table as CSV",
            "{\\rtf", "an RTF document; save its table as CSV",
            "SQLite format 3", "a database of SQLite; save its tables as CSV",
            "-- MySQL dump", "a dump of MySQL; save its tables as CSV");
    private static final Pattern CARD = Pattern.compile("(?i)\\s*BEGIN:VCARD");
    private static final Pattern MARKUP = Pattern.compile("(?i)\\s*(<\\?xml|<!doctype|<html|<table|(\\[\\s*)?\\{\\s*\")");

    /** @throws CliException if it is nothing that can be imported */
    public static ImportFile of(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            if (!Files.isRegularFile(path.resolve("toc.dat"))) {
                throw new CliException("the directory has no toc.dat, so it is no whole dump");
            }
            return new ImportFile(path, Format.DIRECTORY);
        }
        if (!Files.isRegularFile(path)) {
            throw new CliException(Files.exists(path) ? "it is a pipe or a device; save it as a file" : "there is no such file");
        }
        try (InputStream in = unpacked(Files.newInputStream(path))) {
            return new ImportFile(path, formatOf(in.readNBytes(HEAD_BYTES), path.getFileName().toString()));
        }
    }

    private static Format formatOf(byte[] head, String name) {
        String bytes = new String(head, StandardCharsets.ISO_8859_1);
        if (bytes.startsWith("PGDMP")) {
            return Format.CUSTOM;
        }
        if (bytes.startsWith("ustar", TAR_MARK_OFFSET) && bytes.indexOf(0) >= 0) {
            return Format.TAR;
        }
        FOREIGN.forEach((mark, what) -> {
            if (bytes.startsWith(mark)) {
                throw new CliException("it is " + what);
            }
        });
        String text = TextEncoding.decode(head);
        if (text.isBlank() || MARKUP.matcher(text).lookingAt()) {
            throw new CliException(text.isBlank() ? "it is empty" : "it is JSON, XML or HTML, and neither a dump nor CSV");
        }
        if (CARD.matcher(text).lookingAt()) {
            throw new CliException("it has vCards; export the contacts as CSV");
        }
        boolean script = name.matches("(?i).*\\.sql(\\.gz)?")
                || !name.matches("(?i).*\\.[ct]sv(\\.gz)?") && (SCRIPT.matcher(text).lookingAt() || DUMP.matcher(text).find());
        return script || text.startsWith("--") && DUMP.matcher(text).find() ? Format.PLAIN : Format.CSV;
    }

    /** Its bytes, unpacked if they are gzipped. */
    InputStream open() throws IOException {
        return unpacked(Files.newInputStream(path));
    }

    /** The same, which shows how much of the file is read. */
    InputStream open(Console console, String what) throws IOException {
        Progress progress = new Progress(console, what, Files.size(path));
        return unpacked(new FilterInputStream(Files.newInputStream(path)) {
            private long doneBytes;

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = super.read(bytes, offset, length);
                long before = doneBytes;
                doneBytes += Math.max(0, count);
                if (doneBytes / PROGRESS_STEP_BYTES > before / PROGRESS_STEP_BYTES) {
                    progress.show(doneBytes);
                }
                return count;
            }
        });
    }

    private static InputStream unpacked(InputStream raw) throws IOException {
        InputStream in = new BufferedInputStream(raw, HEAD_BYTES);
        try {
            in.mark(2);
            int mark = in.read() | in.read() << Byte.SIZE;
            in.reset();
            return mark == GZIPInputStream.GZIP_MAGIC ? new GZIPInputStream(in, HEAD_BYTES) : in;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }
}
