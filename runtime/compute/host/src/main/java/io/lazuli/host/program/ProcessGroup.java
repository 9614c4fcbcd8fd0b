package io.lazuli.host.program;

import io.lazuli.host.OomScore;
import io.lazuli.host.sandbox.Sandbox;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A program with the processes that it starts. They end with this JVM at the latest. For one thread; blocks. */
final class ProcessGroup implements Program.Processes, AutoCloseable {

    /** A service manager may send these to all processes of the node at once. */
    private static final String IGNORE_SIGNALS = "trap '' HUP INT TERM; ";
    private static final String WATCH = "while read -r signal; do kill -$signal -$1; done; kill -KILL -$1 $2";
    private static final int MAX_COMPLAINT_BYTES = 300;

    interface Start {
        /** Gets the leader and the shell that will become the program, while that waits for the script. */
        String script(ProcessHandle root, ProcessHandle code) throws IOException;
    }

    private final Machine machine;
    private final Process leader;
    private final Process relay;
    private final Optional<Sandbox> sandbox;
    /** Leads the group of the program. In a sandbox it is a descendant of the leader, which is bubblewrap. */
    private ProcessHandle program;
    /** Null until the program is started. */
    private Process watcher;

    /** Its leader is a shell that waits for {@link #run}. */
    ProcessGroup(Machine machine, Path workDirectory) throws IOException {
        this(machine, workDirectory, Optional.empty(), Optional.empty());
    }

    ProcessGroup(Machine machine, Path workDirectory, Optional<Sandbox> sandbox, Optional<Overlay> overlay) throws IOException {
        List<String> mount = overlay.map(Overlay::prefix).orElse(List.of());
        ProcessBuilder shell;
        if (sandbox.isPresent()) {
            shell = sandbox.get().builder(mount, workDirectory, List.of("/bin/sh", "-s")).redirectErrorStream(true);
        } else {
            shell = machine.shell("-s").directory(workDirectory.toFile());
            shell.command().addAll(0, mount);
        }
        List<Process> pipeline = ProcessBuilder.startPipeline(List.of(shell, machine.shell("-c", IGNORE_SIGNALS + "exec cat")));
        this.machine = machine;
        this.leader = pipeline.getFirst();
        this.relay = pipeline.getLast();
        this.sandbox = sandbox;
        this.program = leader.toHandle();
    }

    void run(String script) throws IOException {
        run((root, code) -> script);
    }

    void run(Start start) throws IOException {
        try (OutputStream shell = leader.getOutputStream()) {
            // Once the shell has answered, the group exists and no signal to it is lost.
            send(shell, "echo\n");
            int first = output().read();
            if (first != '\n') {
                throw new IOException(first < 0 ? "/bin/sh and cat do not start in sessions of their own"
                        : (char) first + complaint(shell));
            }
            if (sandbox.isPresent()) {
                program = sandbox.get().enter(leader);
            }
            OomScore.raise(program);
            keepWatched();
            send(shell, start.script(leader.toHandle(), program));
        }
    }

    /** The rest of what is said when the overlay or the sandbox cannot be made. */
    private String complaint(OutputStream shell) throws IOException {
        shell.close();
        return new String(output().readNBytes(MAX_COMPLAINT_BYTES), StandardCharsets.UTF_8).strip();
    }

    /** Of the program and of its process group. */
    @Override
    public long pid() {
        return program.pid();
    }

    @Override
    public Process leader() {
        return leader;
    }

    @Override
    public InputStream output() {
        return relay.getInputStream();
    }

    /** Starts a watcher unless one lives. */
    @Override
    public void keepWatched() throws IOException {
        if (watcher == null || !watcher.isAlive()) {
            ProcessBuilder builder = machine.shell("-c", IGNORE_SIGNALS + WATCH, "lazuli-watcher", Long.toString(pid()));
            // The end of bubblewrap's group is the end of all in the sandbox.
            sandbox.ifPresent(any -> builder.command().add("-" + leader.pid()));
            watcher = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        }
    }

    /** Without {@code /proc}: whether the leader lives or anybody can still write output. */
    @Override
    public boolean isAlive() throws IOException {
        return leader.isAlive() || (machine.hasProc() ? !ProcFiles.membersOf(pid()).isEmpty() : relay.isAlive());
    }

    @Override
    public void terminate() throws IOException {
        keepWatched();
        send(watcher.getOutputStream(), "TERM\n");
    }

    /** Also kills descendants that have left the group. */
    @Override
    public void kill() throws IOException {
        List<ProcessHandle> descendants = leader.isAlive() ? leader.descendants().toList() : List.of();
        keepWatched();
        send(watcher.getOutputStream(), "KILL\n");
        descendants.forEach(ProcessHandle::destroyForcibly);
        sandbox.ifPresent(Sandbox::kill);
    }

    private static void send(OutputStream shell, String text) throws IOException {
        shell.write(text.getBytes(StandardCharsets.UTF_8));
        shell.flush();
    }

    /** Ends all that still lives, and with that the output. */
    @Override
    public void close() throws IOException {
        leader.toHandle().destroyForcibly();
        relay.toHandle().destroyForcibly();
        if (watcher != null) {
            watcher.getOutputStream().close();
        }
    }
}
