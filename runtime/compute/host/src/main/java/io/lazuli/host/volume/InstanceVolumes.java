package io.lazuli.host.volume;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.web.AnswerGate;
import io.lazuli.spec.web.Barrier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The volumes of a node, as its agent uses them. Any thread. A method blocks only if it says so. */
public interface InstanceVolumes {

    /** Of a node without the service. */
    InstanceVolumes NONE = new NoVolumes();

    /** @param reason one line for {@code ps} */
    record Obstacle(Kind kind, String reason) {

        /** What it means for the instance. */
        public enum Kind {
            /** It must not start yet. If it runs, it goes on. */
            WAIT,
            /** Its lease has ended. It must not start, and if it runs, it is frozen until the lease is renewed. */
            FROZEN,
            /** It must stop, and starts again by itself. */
            STOP,
            /** It must stop, and a person has to act. */
            FAIL
        }
    }

    /** How one role mounts a shared volume. */
    record Member(ImageOptions image, VolumeMount mount) {}

    /** One run of a program. */
    interface User extends VolumeWriter {

        /** Fills the empty directory of a new volume. It is called by {@link #attach}, and again if it has failed. */
        void seed(VolumeMount mount, Path directory) throws IOException;

        /**
         * Readies a shared volume for all its members, while no other program uses it. It is called by {@link #attach}.
         *
         * @param empty whether it is new, and takes the files of the first member that has any
         * @param members in the order of their start. Asking for them blocks, and needs the cloud
         */
        default void prepareShared(VolumeMount mount, Path directory, boolean empty, Supplier<List<Member>> members)
                throws IOException {
            if (empty) {
                seed(mount, directory);
            }
        }

        /**
         * Freezes the run whenever this deadline has passed, also while the node hangs. It is called before the run starts and
         * after each change, and blocks.
         *
         * @param deadlineNanos gives the present one as of {@link Clock#system}; empty if the run needs no lease
         */
        default void followLease(Supplier<OptionalLong> deadlineNanos) throws IOException {}

        boolean isCancelled();

        /** Stops the run of a job, which fails with this reason. Instances are stopped by an {@link Obstacle}. */
        void evict(String reason);
    }

    /** To be closed after the last process of its user has ended. A snapshot follows. */
    interface Attachment extends AutoCloseable {

        Path directoryOf(VolumeMount mount);

        @Override
        void close();
    }

    /** Takes all instances with volumes that the node shall run, and begins to prepare their volumes. */
    void assign(List<InstanceSpec> instances);

    /** For one of the assigned instances. */
    Optional<Obstacle> obstacle(InstanceSpec spec);

    /** The listener is called when an obstacle may have changed. It replaces the one before. */
    void onChange(Runnable listener);

    /** Blocks until the instance or run may use its volumes. @throws IOException if it is cancelled, or a person has to act */
    Attachment attach(InstanceSpec spec, User user) throws IOException, InterruptedException;

    /** Completes when the snapshots after the stops so far are stored or have failed. */
    CompletionStage<Void> flush();

    /** For an instance that has been started. It is empty unless its role is durable or fails over by itself. */
    default Optional<AnswerGate> gateOf(InstanceSpec spec) {
        return Optional.empty();
    }

    /** Takes a snapshot if the barrier needs one. */
    default CompletionStage<Barrier.Outcome> confirm(Barrier barrier) {
        return CompletableFuture.completedStage(Barrier.Outcome.REFUSED);
    }

    /** Says whether the node stops by plan. Its volumes then wait longer for it before they fail over. */
    default void announceStop(boolean planned) {}

    /** Where the files of each volume are, with its instance or group, from the node's start on. They need not exist. */
    Map<Path, InstanceKey> directories();
}
