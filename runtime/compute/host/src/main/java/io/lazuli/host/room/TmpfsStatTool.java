package io.lazuli.host.room;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.ids.SystemTool;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks {@code stat} for what the JVM cannot learn of a tmpfs: its inodes, and its bytes behind a directory that only an image's
 * ids may enter. One call serves all sandboxes, on a thread of its own. Any thread; no method blocks.
 */
final class TmpfsStatTool {

    /** @param inodeBytes the kernel's memory for its files, links and extended attributes */
    record Usage(long dataBytes, long inodeBytes) {
        static final Usage UNKNOWN = new Usage(0, 0);
    }

    private static final Logger LOG = LoggerFactory.getLogger(TmpfsStatTool.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** The kernel assumes as much when it sets extended attributes against the number of inodes. */
    private static final long BYTES_PER_INODE = 1_024;
    /** A path can have any byte but NUL, so no sandbox can forge the answer for another. */
    private static final List<String> COMMAND =
            List.of("xargs", "-0", "stat", "--file-system", "--printf", "%T %S %b %f %c %d %n\\0");
    private static final Pattern ANSWER = Pattern.compile("(?s)tmpfs" + " ([0-9]{1,18})".repeat(5) + " (.*)");
    /** That of xargs when stat has missed a path, as happens when a process ends. */
    private static final int SOME_MISSED_CODE = 123;

    private final AtomicBoolean running = new AtomicBoolean();
    private volatile Map<String, Usage> byPath = Map.of();
    private volatile boolean warned;

    /** From the last call that has ended. */
    Usage usageOf(TmpfsMount mount) {
        return byPath.getOrDefault(mount.path(), Usage.UNKNOWN);
    }

    /** Starts a call unless one runs. The closed paths are read as root of the {@link IdSpace}. */
    void refresh(Set<String> open, Set<String> closed) {
        if (open.isEmpty() && closed.isEmpty()) {
            byPath = Map.of();
        } else if (running.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("tmpfs-stat").start(() -> measure(open, closed));
        }
    }

    private void measure(Set<String> open, Set<String> closed) {
        Map<String, Usage> found = new HashMap<>();
        try {
            if (!open.isEmpty()) {
                found.putAll(call(List.of(), open));
            }
            if (!closed.isEmpty()) {
                found.putAll(call(IdSpace.get().enter(), closed));
            }
            warned = false;
        } catch (IOException e) {
            if (!warned) {
                LOG.warn("The files that sandboxes keep in memory are not fully counted: {}", e.getMessage());
            }
            warned = true;
        } finally {
            byPath = found;
            running.set(false);
        }
    }

    private static Map<String, Usage> call(List<String> prefix, Set<String> paths) throws IOException {
        try (SystemTool tool = new SystemTool(Stream.concat(prefix.stream(), COMMAND.stream()).toList(), TIMEOUT)) {
            Process process = tool.process();
            // It answers before it has read all paths.
            Thread.ofPlatform().daemon().name("tmpfs-stat-input").start(() -> send(paths, process));
            String answers = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            int exitCode = process.onExit().join().exitValue();
            if (exitCode != 0 && exitCode != SOME_MISSED_CODE) {
                throw new IOException(tool.complaint().orElse("stat has ended with exit code " + exitCode));
            }
            tool.complaint().ifPresent(complaint -> LOG.debug("A tmpfs was not measured: {}", complaint));
            return parse(answers);
        }
    }

    private static void send(Set<String> paths, Process process) {
        try (OutputStream input = process.getOutputStream()) {
            input.write(String.join("\0", paths).getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            LOG.debug("stat has not read all paths", e);
        }
    }

    static Map<String, Usage> parse(String answers) {
        Map<String, Usage> found = new HashMap<>();
        Stream.of(answers.split("\0")).map(ANSWER::matcher).filter(Matcher::matches).forEach(answer -> found.put(answer.group(6),
                new Usage(used(answer, 2) * Long.parseLong(answer.group(1)), used(answer, 4) * BYTES_PER_INODE)));
        return found;
    }

    /** The total in this group less the free ones in the next. */
    private static long used(Matcher answer, int group) {
        return Math.max(0, Long.parseLong(answer.group(group)) - Long.parseLong(answer.group(group + 1)));
    }
}
