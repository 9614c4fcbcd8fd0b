package io.lazuli.kernel.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads a node's own logs in pages of whole lines, so that no secret is cut in two before it is scrubbed. */
public final class LogFiles {

    public static final int PAGE_BYTES = 256 << 10;
    private static final int MAX_FILES = 100;
    private static final String LONG_LINE = "[a very long line is left out]\n";

    /** One log. Its {@code id} stays the same when it is renamed by a rotation. */
    public record Log(String name, String id, long bytes, long modifiedMillis) {}

    /** A part of a text. The next one is asked for with {@code id} and {@code nextOffset}. */
    public record Page(String text, String id, long nextOffset, boolean last) {}

    private record Found(Log log, Path path) {}

    private final List<Path> directories;

    /** Logs are in the folder {@code log} of both. */
    public LogFiles(Path dataDirectory, Path confDirectory) {
        this.directories = List.of(dataDirectory.resolve("log"), confDirectory.resolve("log"));
    }

    /** The newest first. */
    public List<Log> list() throws IOException {
        return find().stream().map(Found::log).toList();
    }

    /** The lines that begin at the byte {@code offset} or later, up to {@link #PAGE_BYTES}. */
    public Page read(String id, long offset) throws IOException {
        Path path = find().stream().filter(found -> found.log().id().equals(id)).findFirst()
                .orElseThrow(() -> new IOException("the log was deleted while it was read")).path();
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            // The byte before the offset tells whether a line begins there.
            long from = Math.max(0, offset - 1);
            long length = file.length();
            byte[] bytes = new byte[Math.clamp(length - from, 0, PAGE_BYTES)];
            file.seek(from);
            file.readFully(bytes);
            boolean last = from + bytes.length >= length;
            int start = 0;
            while (offset > 0 && start < bytes.length && (start == 0 || bytes[start - 1] != '\n')) {
                start++;
            }
            int end = bytes.length;
            while (!last && end > start && bytes[end - 1] != '\n') {
                end--;
            }
            if (!last && end == start && from + start == offset) {
                return new Page(LONG_LINE, id, from + bytes.length, false);
            }
            return new Page(new String(bytes, start, end - start, StandardCharsets.UTF_8), id, from + end, last);
        }
    }

    private List<Found> find() throws IOException {
        Map<String, Found> byName = new TreeMap<>();
        for (Path directory : directories) {
            for (Path path : logsIn(directory)) {
                try {
                    BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
                    String name = path.getFileName().toString();
                    String id = file.fileKey() == null ? name : file.fileKey().toString();
                    if (file.isRegularFile()) {
                        Log log = new Log(name, id, file.size(), file.lastModifiedTime().toMillis());
                        byName.putIfAbsent(name, new Found(log, path));
                    }
                } catch (NoSuchFileException rotated) {
                    continue;
                }
            }
        }
        return byName.values().stream().sorted(Comparator.comparingLong(found -> -found.log().modifiedMillis()))
                .limit(MAX_FILES).toList();
    }

    private static List<Path> logsIn(Path directory) throws IOException {
        List<Path> logs = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "{node,console}*.log")) {
                files.forEach(logs::add);
            }
        }
        return logs;
    }
}
