package io.lazuli.host.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Marks the processes of a session, and has a shell that kills them when it is closed or the node dies. The mark is the hard limit
 * of file locks, which leaves the soft one to the run's {@link ProcessMark}. For one thread; blocks.
 */
final class SessionWatcher implements AutoCloseable {

    /** Above the marks of all runs. */
    private static final long MIN_MARK = 1L << 59;
    private static final long MAX_MARK = 999_999_999_999_999_999L;
    private static final int MAX_KILLS = 10;
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            while read -r group; do kill -HUP -$group; done
            kill -KILL -$2
            kills=$3
            cd /proc || exit
            while found=$(grep -l "$1" [0-9]*/limits); [ "$found" ] && [ $((kills -= 1)) -ge 0 ]; do
                for file in $found; do kill -KILL ${file%/*}; done
            done
            """;

    private final long mark = ThreadLocalRandom.current().nextLong(MIN_MARK, MAX_MARK);
    /** For {@code grep} too. */
    private final Pattern line = Pattern.compile("Max file locks .* " + mark + " ");
    private final ProcessBuilder builder;
    private Process watcher;

    /** @param shell the first process of the session; it leads a group */
    SessionWatcher(Machine machine, ProcessHandle shell) throws IOException {
        this.builder = machine.shell("-c", SCRIPT, "lazuli-session-watcher", line.pattern(), Long.toString(shell.pid()),
                Integer.toString(MAX_KILLS)).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        this.watcher = builder.start();
    }

    /** The line that marks a shell. It sets the soft limit too, so it goes before that of the run. */
    String markCommand() {
        return "{ ulimit -x " + mark + " || ulimit -w " + mark + "; } 2>/dev/null\n";
    }

    boolean isMarked(Path process) {
        try {
            return line.matcher(Files.readString(process.resolve("limits"))).find();
        } catch (IOException gone) {
            return false;
        }
    }

    void keepAlive() throws IOException {
        if (!watcher.isAlive()) {
            watcher = builder.start();
        }
    }

    /** Sends SIGHUP to the group that this process leads. */
    void hangUp(ProcessHandle command) throws IOException {
        keepAlive();
        watcher.getOutputStream().write((command.pid() + "\n").getBytes(StandardCharsets.US_ASCII));
        watcher.getOutputStream().flush();
    }

    @Override
    public void close() throws IOException {
        watcher.getOutputStream().close();
    }
}
