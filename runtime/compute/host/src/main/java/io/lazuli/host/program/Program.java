package io.lazuli.host.program;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.container.ContainerHealth;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.instance.StorageAccess;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** What differs between the program of a package and an image. It is for the thread of a {@link ProgramRun}, and blocks. */
sealed interface Program permits PackageProgram, ImageProgram {

    /**
     * What one run has.
     *
     * @param interactive whether its processes only wait, and keep its place for the session that runs its command
     */
    record Context(
            CodeSpec code, StorageAccess storage, RoleEnvironment environment, ProgramFiles files, NodeResources resources,
            RunVolumes volumes, InstanceLog log, BooleanSupplier stopping, boolean interactive) {}

    /** The processes of a program that has started. */
    interface Processes {

        /** The one that the instance reports. */
        long pid();

        /** It ends with the program, and has its exit code. */
        Process leader();

        /** Standard output and standard error of all. */
        InputStream output();

        boolean isAlive() throws IOException;

        /** Is called at intervals, also during a stop. */
        void keepWatched() throws IOException;

        void terminate() throws IOException;

        void kill() throws IOException;
    }

    /** The part of a run from the start of its processes to their end. */
    interface Supervisor {

        /** Returns why the program has ended, unless it was asked to. */
        String supervise(Processes processes, ResourceConsumer consumer, RunSessions.Site site)
                throws IOException, InterruptedException;
    }

    /** Prepares and starts the processes, hands them to the supervisor, and cleans up. It returns why the run has ended. */
    String run(Supervisor supervisor) throws IOException, InvalidPackageException, InterruptedException;

    /** Who listens where a web program shall. */
    ProgramPort.Owner portOwner(Processes processes) throws IOException;

    /** A line for the log if it listens elsewhere. */
    Optional<String> portHint(Processes processes) throws IOException;

    /** The cause of a failure, if it can tell more than the output's last lines. */
    default Optional<String> explain(String output) {
        return Optional.empty();
    }

    /** Ends a preparation that is under way. Any thread; it does not block. */
    default void cancel() {}

    /** Its own health check, once it has started. Any thread; it does not block. */
    default Optional<ContainerHealth> health() {
        return Optional.empty();
    }
}
