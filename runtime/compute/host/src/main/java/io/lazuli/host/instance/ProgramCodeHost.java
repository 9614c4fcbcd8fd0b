package io.lazuli.host.instance;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.code.CodeEvent;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.container.ContainerHealth;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.program.ProgramFiles;
import io.lazuli.host.program.ProgramRun;
import io.lazuli.host.program.RunVolumes;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.session.SessionMode;
import io.lazuli.spec.instance.StorageAccess;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Isolation {@code process}: the code is a program in a process group of its own. */
final class ProgramCodeHost implements CodeHost {

    private final InstanceLogs logs;
    private final StorageAccess storage;
    private final RoleEnvironment environment;
    private final ProgramFiles files;
    private final NodeResources nodeResources;
    private final Consumer<CodeEvent> events;
    private final Function<CodeSpec, RunVolumes> openVolumes;
    private final SessionMode mode;
    private RunVolumes volumes;
    private ProgramRun running;

    /** @param events is called from other threads */
    ProgramCodeHost(
            InstanceLogs logs, StorageAccess storage, RoleEnvironment environment, ProgramFiles files,
            NodeResources nodeResources, Function<CodeSpec, RunVolumes> openVolumes, SessionMode mode,
            Consumer<CodeEvent> events) {
        this.logs = logs;
        this.storage = storage;
        this.environment = environment;
        this.files = files;
        this.nodeResources = nodeResources;
        this.openVolumes = openVolumes;
        this.mode = mode;
        this.events = events;
    }

    @Override
    public void start(CodeSpec code) {
        volumes = openVolumes.apply(code);
        running = ProgramRun.start(code, logs, storage, environment, files, nodeResources, volumes, mode, events);
    }

    @Override
    public void stop(CodeSpec code) {
        running.stop();
    }

    @Override
    public void end(CodeSpec code) {
        running.kill();
    }

    @Override
    public Optional<ContainerHealth> imageHealth() {
        return running == null ? Optional.empty() : running.health();
    }

    @Override
    public long pausedNanos() {
        return volumes == null ? 0 : volumes.pausedNanos();
    }
}
