package io.lazuli.host.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Marks the processes of a session, and has a shell that kills them when it is closed or the node dies. The mark is the hard
 * limit of file locks, which leaves the soft one to the run's {@link ProcessMark}. The shell keeps the command's input open
 * until its true end, so input that was cut off never looks whole. Any thread; blocks.
 */
final class SessionWatcher implements AutoCloseable {

    /** Above the marks of all runs. */
    private static final long MIN_MARK = 1L << 59;
    private static final long MAX_MARK = 999_999_999_999_999_999L;
    private static final int MAX_KILLS = 10;
    private static final String SCRIPT = """
            trap '' HUP INT TERM PIPE
            [ "$4" ] && exec 3>>"$4"
            echo; exec >/dev/null 2>&1
            while read -r order group; do
                case $order in
                    hang-up) kill -HUP -$group;;
                    end-input) exec 3>&-;;
                esac
            done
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
    private boolean closed;

    /**
     * @param leader the process that the node has started
     * @param shell the first one to get the mark; it leads a group, and waits
     */
    SessionWatcher(Machine machine, Process leader, ProcessHandle shell) throws IOException {
        this.builder = machine.shell("-c", SCRIPT, "lazuli-session-watcher", line.pattern(), Long.toString(shell.pid()),
                Integer.toString(MAX_KILLS));
        builder.command().add(machine.hasProc() ? "/proc/" + leader.pid() + "/fd/0" : "");
        this.watcher = builder.start();
        watcher.getInputStream().readNBytes(1);
        // Later that descriptor may be any file.
        builder.command().removeLast();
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

    synchronized void keepAlive() throws IOException {
        if (!watcher.isAlive()) {
            watcher = builder.start();
        }
    }

    /** Sends SIGHUP to the group that this process leads. */
    void hangUp(ProcessHandle command) throws IOException {
        keepAlive();
        order("hang-up " + command.pid());
    }

    synchronized void endInput() throws IOException {
        if (!closed && watcher.isAlive()) {
            order("end-input");
        }
    }

    private synchronized void order(String order) throws IOException {
        watcher.getOutputStream().write((order + "\n").getBytes(StandardCharsets.US_ASCII));
        watcher.getOutputStream().flush();
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        watcher.getOutputStream().close();
    }
}
