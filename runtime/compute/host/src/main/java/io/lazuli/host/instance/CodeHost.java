package io.lazuli.host.instance;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.code.CodeEvent;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.container.ContainerHealth;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.process.RoleHost;
import io.lazuli.host.program.ProgramFiles;
import io.lazuli.host.program.RunVolumes;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.session.SessionMode;
import io.lazuli.spec.instance.StorageAccess;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Where the code of one instance runs: in this JVM, in a role host or as a program.
 * Called by the instance's supervisor; returns at once.
 */
public interface CodeHost {

    /** For a program. The events come from other threads. */
    static CodeHost ofProgram(
            InstanceLogs logs, StorageAccess storage, RoleEnvironment environment, ProgramFiles files, NodeResources room,
            Function<CodeSpec, RunVolumes> volumes, SessionMode mode, Consumer<CodeEvent> events) {
        return new ProgramCodeHost(logs, storage, environment, files, room, volumes, mode, events);
    }

    /** For a class in that role host. */
    static CodeHost ofRoleHost(ActorRef<RoleHost.Command> roleHost, ActorRef<CodeEvent> events) {
        return new ServiceCodeHost(roleHost, events);
    }

    /** {@link CodeEvent}s of this run follow. */
    void start(CodeSpec code);

    void stop(CodeSpec code);

    /** Makes an end of code that has not stopped; nothing that follows matters. */
    void end(CodeSpec code);

    /** The health check of the newest run, if that is an image which has one. */
    default Optional<ContainerHealth> imageHealth() {
        return Optional.empty();
    }

    /** For how long the node has kept the newest run from running, for the sake of its volumes. */
    default long pausedNanos() {
        return 0;
    }
}
