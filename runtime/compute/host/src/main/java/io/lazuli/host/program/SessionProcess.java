package io.lazuli.host.program;

import io.lazuli.host.OomScore;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.host.session.SessionEntry;
import io.lazuli.host.session.SessionStreams;
import io.lazuli.host.session.SystemCalls;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The processes of one session. A shell at the program's place gets its script on standard input, and confirms that it has read
 * all of it. Only then does that pipe carry the caller's input. For one thread; blocks.
 */
final class SessionProcess implements AutoCloseable {

    /** A node in the background ignores Ctrl-C, its children inherit that, and no shell can undo it. */
    private static final String RESET_SIGNALS = """
            if env --default-signal true 2>/dev/null; then exec env --default-signal "$@"; fi
            if command -v perl >/dev/null; then exec perl -e '$SIG{$_} = "DEFAULT" for keys %SIG; exec @ARGV' "$@"; fi
            exec "$@"
            """;
    /** In a sandbox the role's code can control the shell, so the leader waits outside for its limits. */
    private static final String AWAIT_LIMITS = "read -r go || exit\n";
    private static final long START_POLL_MILLIS = 4;
    /** The pause of a snapshot may fall into the start. */
    private static final long MAX_START_MILLIS = 2 * RunWriter.MAX_PAUSE.toMillis();
    private static final long POLL_MILLIS = 100;
    /** From SIGHUP to SIGKILL, and again for killed processes to go. */
    private static final long GRACE_MILLIS = 2_000;
    private static final int MAX_COMPLAINT_BYTES = 300;

    private interface Condition {
        boolean holds() throws IOException;
    }

    private record Pipes(OutputStream input, InputStream output, InputStream errors) implements SessionStreams {

        @Override
        public void resize(int columns, int rows) {}
    }

    private final class Input extends FilterOutputStream {

        Input() {
            super(leader.getOutputStream());
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            super.close();
            watcher.endInput();
        }
    }

    private final Machine machine;
    private final SessionEntry entry;
    private final Optional<SystemCalls.Pty> pty;
    private final BooleanSupplier cancelled;
    /** It ends with the shell, and has its exit code. */
    private final Process leader;
    /** The leader or a descendant. It becomes the command, or runc. */
    private ProcessHandle shell;
    private Optional<ProcessHandle> command = Optional.empty();
    /** Null until the shell waits. */
    private SessionWatcher watcher;

    SessionProcess(Machine machine, SessionEntry entry, Optional<SystemCalls.Pty> pty, BooleanSupplier cancelled)
            throws IOException {
        this.machine = machine;
        this.entry = entry;
        this.pty = pty;
        this.cancelled = cancelled;
        ProcessBuilder builder = machine.shell("-c", AWAIT_LIMITS + RESET_SIGNALS, "lazuli-session").redirectErrorStream(false);
        builder.command().addAll(entry.prefix());
        builder.command().addAll(List.of("/bin/sh", "-s"));
        // The slave has no path in a sandbox. This shell leads no session yet, so it does not become its terminal.
        pty.ifPresent(open ->
                builder.command().addAll(0, List.of("/bin/sh", "-c", "exec \"$@\" 4<>\"$0\"", open.path().toString())));
        this.leader = builder.start();
        this.shell = leader.toHandle();
    }

    /** The shell gets the run's limits and marks before any code of the role runs. */
    SessionStreams start(ResourceConsumer consumer, RunVolumes volumes) throws IOException, InterruptedException {
        OomScore.raise(leader.toHandle());
        consumer.join(leader.toHandle());
        ask("go\necho\n");
        shell = leader.descendants().filter(one -> one.children().findAny().isEmpty()).findAny().orElse(shell);
        watcher = new SessionWatcher(machine, leader, shell);
        String marks = watcher.markCommand() + volumes.join(leader.pid(), cancelled);
        // The first terminal that the leader of a session opens becomes its controlling terminal.
        String streams = pty.map(open -> "exec <>" + (machine.hasProc() ? "/proc/self/fd/4" : open.path())
                + " 4<&-; echo; exec >&0 2>&0\n").orElse("echo\n");
        ask("{\n" + marks + streams + entry.script() + "exit 126\n}\n");
        await(entry::hasStarted);
        command = entry.command(shell);
        return pty.isPresent() ? pty.get() : new Pipes(new Input(), leader.getInputStream(), leader.getErrorStream());
    }

    /** Sends commands that answer with one byte. */
    private void ask(String script) throws IOException, InterruptedException {
        try {
            leader.getOutputStream().write(script.getBytes(StandardCharsets.UTF_8));
            leader.getOutputStream().flush();
        } catch (IOException e) {
            throw new IOException(complaint(), e);
        }
        await(() -> leader.getInputStream().available() > 0);
        leader.getInputStream().readNBytes(1);
    }

    private void await(Condition condition) throws IOException, InterruptedException {
        for (long waited = 0; !condition.holds(); waited += START_POLL_MILLIS) {
            if (leader.waitFor(START_POLL_MILLIS, TimeUnit.MILLISECONDS) && !condition.holds()) {
                throw new IOException(complaint());
            }
            if (cancelled.getAsBoolean() || waited > MAX_START_MILLIS) {
                throw new InterruptedIOException("its shell does not answer");
            }
        }
    }

    private String complaint() throws IOException {
        InputStream errors = leader.getErrorStream();
        return entry.explain(
                new String(errors.readNBytes(Math.min(errors.available(), MAX_COMPLAINT_BYTES)), StandardCharsets.UTF_8));
    }

    /** Waits until the command has ended or the session is cancelled, ends all its processes, and returns the exit code. */
    int awaitExit() throws IOException, InterruptedException {
        awaitWhile(() -> command.filter(ProcessHandle::isAlive).isPresent());
        List<ProcessHandle> descendants = List.of();
        if (command.filter(ProcessHandle::isAlive).isPresent()) {
            descendants = shell.descendants().toList();
            watcher.hangUp(command.get());
            leader.waitFor(GRACE_MILLIS, TimeUnit.MILLISECONDS);
        }
        command.ifPresent(ProcessHandle::destroyForcibly);
        descendants.forEach(ProcessHandle::destroyForcibly);
        killMarked();
        // runc lives until the caller has read all output.
        awaitWhile(() -> true);
        shell.destroyForcibly();
        return leader.waitFor(GRACE_MILLIS, TimeUnit.MILLISECONDS) ? leader.exitValue() : ResourceConsumer.KILLED_CODE;
    }

    private void awaitWhile(Condition condition) throws IOException, InterruptedException {
        while (!leader.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS) && !cancelled.getAsBoolean() && condition.holds()) {
            watcher.keepAlive();
        }
    }

    private void killMarked() throws IOException, InterruptedException {
        RunProcesses marked = RunProcesses.matching(watcher::isMarked);
        for (long waited = 0; machine.hasProc() && waited < GRACE_MILLIS && marked.killExcept(shell.pid());
                waited += START_POLL_MILLIS) {
            Thread.sleep(START_POLL_MILLIS);
        }
    }

    @Override
    public void close() throws IOException {
        try (SessionWatcher _ = watcher) {
            if (leader.isAlive()) {
                leader.descendants().toList().reversed().forEach(ProcessHandle::destroyForcibly);
                leader.toHandle().destroyForcibly();
            }
        }
    }
}
