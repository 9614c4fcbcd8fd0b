package io.lazuli.host.program;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.sandbox.Sandbox;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A shell script that belongs to no role, with all that it starts. They end with this JVM at the latest; without {@code /proc}
 * that holds only for those in its process group. For one thread; blocks.
 */
public final class ScriptProcess implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(10);
    private static final int MAX_POLLS = 2_000;

    private final ProgramVolumes programs;
    private final Optional<Sandbox> sandbox;
    private final ProcessGroup group;
    private Optional<ProcessMark> mark = Optional.empty();
    private Optional<PauseWatcher> watcher = Optional.empty();

    /** @param directory as the script sees it */
    public ScriptProcess(ProgramVolumes programs, Optional<Sandbox> sandbox, Path directory) throws IOException {
        this.programs = programs;
        this.sandbox = sandbox;
        this.group = new ProcessGroup(Machine.THIS, directory, sandbox, Optional.empty());
    }

    /** The variables that a program without settings would get from this node. */
    public static Map<String, String> environment(RoleEnvironment rules, Optional<Sandbox> sandbox) {
        return Launch.defaults(sandbox.map(present -> present.environment(rules, System.getenv()))
                .orElseGet(() -> rules.ofProgram(System.getenv())));
    }

    /** @param beforeStart gets the leader and the script's shell, before any of the script runs */
    public void start(String script, Map<String, String> environment, boolean hasSecrets,
            BiConsumer<ProcessHandle, ProcessHandle> beforeStart) throws IOException {
        if (sandbox.isEmpty() && Machine.THIS.hasProc()) {
            // Tools leave daemons in sessions of their own.
            mark = Optional.of(programs.takeMark());
            watcher = Optional.of(new PauseWatcher(mark.get(), Optional.empty(), Duration.ZERO));
        }
        group.run((root, shell) -> {
            beforeStart.accept(root, shell);
            return mark.map(ProcessMark::command).orElse("")
                    + new Launch("sh", List.of("-c", script), environment).script("/bin/sh", hasSecrets);
        });
    }

    /** It ends with the script, and has its exit code. */
    public Process leader() {
        return group.leader();
    }

    public InputStream output() {
        return group.output();
    }

    /** Kills all its processes, and returns whether they have ended in time. Their output can still be read. */
    public boolean end() throws IOException, InterruptedException {
        group.kill();
        if (sandbox.isPresent()) {
            return sandbox.get().end();
        }
        Optional<RunProcesses> marked = mark.map(own -> new RunProcesses(own::equals));
        for (int polls = 0; (marked.isPresent() && marked.get().kill()) || group.leader().isAlive(); polls++) {
            if (polls == MAX_POLLS) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        mark.ifPresent(programs::releaseMark);
        try (group) {
            if (watcher.isPresent()) {
                watcher.get().close();
            }
        }
    }
}
