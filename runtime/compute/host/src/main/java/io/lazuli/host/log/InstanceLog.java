package io.lazuli.host.log;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;

/**
 * Writes one instance's log: lines with a time stamp, appended unbuffered, so that what was written is there after any
 * kind of crash of the process (not of the machine). At most {@code maxBytes} and one older file of the same size are
 * kept. A full disk loses log lines and nothing else.
 *
 * <p>The copies of an instance share its log, so a writer follows the rotations of others. If two rotate in the same
 * instant, the older file is lost early.
 *
 * <p>Each file begins with a header that says how many bytes the log had before it, so that readers
 * can follow a log over rotations with one growing offset.
 */
public final class InstanceLog implements AutoCloseable {

    /** Longest text of one record; what is beyond is cut. */
    static final int MAX_RECORD_CHARS = 16 << 10;

    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final Path file;
    private final long maxBytes;
    private volatile Mask mask;
    /** Takes the level and the text of each record in place of the file. Null if there is a file. */
    private final BiConsumer<String, String> relay;
    private final ReentrantLock lock = new ReentrantLock();
    /** Not a channel: those are closed by an interrupt of the thread that writes, and role code is interrupted to stop. */
    private FileOutputStream out;
    private Object fileKey;
    private long firstOffset;
    private long bytes;

    public InstanceLog(Path file, long maxBytes) {
        this(file, maxBytes, Mask.NONE, null);
    }

    private InstanceLog(Path file, long maxBytes, Mask mask, BiConsumer<String, String> relay) {
        this.file = file;
        this.maxBytes = maxBytes;
        this.mask = mask;
        this.relay = relay;
    }

    /** For a process that must not write the file itself. The consumer gets the level and the text of each record. */
    public static InstanceLog relayedTo(BiConsumer<String, String> relay) {
        return new InstanceLog(null, 0, Mask.NONE, relay);
    }

    /** Another writer of the same log. */
    public InstanceLog masking(Mask other) {
        return new InstanceLog(file, maxBytes, other, relay);
    }

    public synchronized void hideToo(Mask other) {
        mask = mask.and(other);
    }

    /** Appends a record; its further lines are kept as they are. */
    public void write(String level, String text) {
        String bounded = text.length() <= MAX_RECORD_CHARS ? text : text.substring(0, MAX_RECORD_CHARS) + "…";
        String record = mask.apply(CurrentRequest.logPrefix() + bounded.stripTrailing());
        if (relay != null) {
            relay.accept(level, record);
        } else {
            append((STAMP.format(Instant.now()) + " " + level + " " + record + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    public void write(String level, String text, Throwable thrown) {
        write(level, text + "\n" + stackTrace(thrown));
    }

    /** A stream whose lines become records. */
    public OutputStream lines(String level) {
        return new LineStream(line -> write(level, line));
    }

    private static String stackTrace(Throwable thrown) {
        StringWriter text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text, true));
        return text.toString();
    }

    private void append(byte[] record) {
        lock.lock();
        try {
            if (out == null || !followOtherWriters()) {
                close();
                open();
            }
            if (bytes + record.length > maxBytes && bytes > LogFile.HEADER_BYTES) {
                rotate();
            }
            out.write(record);
            bytes += record.length;
        } catch (IOException e) {
            close();
        } finally {
            lock.unlock();
        }
    }

    /** @return false if the open file is not the log's current one any more */
    private boolean followOtherWriters() throws IOException {
        try {
            BasicFileAttributes current = Files.readAttributes(file, BasicFileAttributes.class);
            bytes = current.size();
            return Objects.equals(current.fileKey(), fileKey);
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private void open() throws IOException {
        Files.createDirectories(file.getParent());
        if (Files.exists(file) && Files.size(file) > 0) {
            openAt(LogFile.open(file).firstOffset());
        } else {
            openAt(Files.exists(oldFile(file)) ? LogFile.open(oldFile(file)).endOffset() : 0);
        }
    }

    private void rotate() throws IOException {
        long before = firstOffset + bytes;
        out.close();
        Files.move(file, oldFile(file), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        openAt(before);
    }

    private void openAt(long firstOffset) throws IOException {
        this.firstOffset = firstOffset;
        out = new FileOutputStream(file.toFile(), true);
        BasicFileAttributes opened = Files.readAttributes(file, BasicFileAttributes.class);
        fileKey = opened.fileKey();
        bytes = opened.size();
        if (bytes == 0) {
            byte[] header = LogFile.header(firstOffset);
            out.write(header);
            bytes = header.length;
        }
    }

    static Path oldFile(Path file) {
        return file.resolveSibling(file.getFileName() + ".old");
    }

    /** Closes the file; the next record opens it again. */
    @Override
    public void close() {
        lock.lock();
        try {
            if (out != null) {
                out.close();
            }
        } catch (IOException e) {
            logger().log(System.Logger.Level.WARNING, "cannot close " + file, e);
        } finally {
            out = null;
            lock.unlock();
        }
    }

    /** Not a constant: the JDK opens all jars for its first logger, which would delay the start of each role host. */
    private static System.Logger logger() {
        return System.getLogger(InstanceLog.class.getName());
    }
}
