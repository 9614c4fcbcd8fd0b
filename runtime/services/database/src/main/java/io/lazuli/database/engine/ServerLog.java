package io.lazuli.database.engine;

import io.lazuli.database.model.Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The output of a copy's programs, in two files of bounded size. Any thread. */
final class ServerLog {

    static final long MAX_FILE_BYTES = 4L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ServerLog.class);

    /** With the user, which is empty for the server's own processes. */
    private static final Pattern ENTRY = Pattern.compile("(?s)\\d{4}-\\S+ \\S+ UTC (.*?) \\[\\d+] ([A-Z]+):  (.*)");
    private static final Pattern OF_THE_CLOUD = Pattern.compile("lazuli_(admin|reader|restore)");
    /** What the server says when the cloud has written its configuration. */
    private static final Pattern OF_A_RELOAD =
            Pattern.compile("received SIGHUP.*|parameter \"(lazuli\\.generation|wal_|primary_|synchronous_standby)\\w*\" .*");
    /** So that an answer fits into one message between nodes. */
    private static final int MAX_ANSWER_CHARS = 150_000;
    private static final int MAX_ENTRY_CHARS = 8_192;

    private final Path file;
    private boolean failing;

    ServerLog(Path file) {
        this.file = file;
    }

    private Path older() {
        return file.resolveSibling(file.getFileName() + ".1");
    }

    /** See {@link Server#log}. PostgreSQL begins each further line of an entry with a tab, so users can forge none. */
    List<String> read(int maxEntries) throws IOException {
        Deque<StringBuilder> entries = new ArrayDeque<>();
        boolean shown = false;
        for (Path part : List.of(older(), file)) {
            for (String line : linesOf(part)) {
                if (!line.startsWith("\t")) {
                    shown = isShown(line);
                    if (shown) {
                        entries.add(new StringBuilder(line));
                    }
                } else if (shown && entries.getLast().length() + line.length() < MAX_ENTRY_CHARS) {
                    entries.getLast().append('\n').append(line);
                }
                if (entries.size() > maxEntries) {
                    entries.removeFirst();
                }
            }
        }
        for (long chars = entries.stream().mapToLong(StringBuilder::length).sum(); chars > MAX_ANSWER_CHARS; ) {
            chars -= entries.removeFirst().length();
        }
        return entries.stream().map(StringBuilder::toString).toList();
    }

    /** A statement without a user is one of the cloud in a single-user server. */
    private static boolean isShown(String line) {
        Matcher entry = ENTRY.matcher(line);
        return entry.matches() && !OF_THE_CLOUD.matcher(entry.group(1)).matches() && !(entry.group(1).isEmpty()
                && (entry.group(2).equals("STATEMENT") || OF_A_RELOAD.matcher(entry.group(3)).matches()));
    }

    private static List<String> linesOf(Path part) throws IOException {
        try {
            return List.of(new String(Files.readAllBytes(part), StandardCharsets.UTF_8).split("\n"));
        } catch (NoSuchFileException e) {
            LOG.trace("{} does not exist yet", part, e);
            return List.of();
        }
    }

    /** Drops a line that cannot be written, so that a full disk does not block the server. */
    synchronized void append(String line) {
        try {
            if (file.toFile().length() >= MAX_FILE_BYTES) {
                Files.move(file, older(), StandardCopyOption.ATOMIC_MOVE);
            }
            if (!Files.exists(file)) {
                CopyFiles.createPrivateFile(file);
            }
            Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("cannot write {}: {}", file, e.toString());
            }
            failing = true;
        }
    }
}
