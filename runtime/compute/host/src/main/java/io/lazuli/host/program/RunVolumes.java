package io.lazuli.host.program;

import io.lazuli.host.StartFailure;
import io.lazuli.host.WorkDirectories;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.code.Errors;
import io.lazuli.host.container.ContainerFiles;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.InstanceVolumes.Member;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The volumes of one run of a program. A run without any has this too, because a new volume may take over its files. It is for
 * the run's thread and blocks, unless a method says otherwise.
 */
public final class RunVolumes {

    private static final long POLL_MILLIS = 20;

    private final ProgramVolumes node;
    private final InstanceSpec spec;
    private final CodeSpec code;
    private final Consumer<String> evict;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Stopwatch waited = new Stopwatch(Clock.system(), Long.MAX_VALUE);
    private volatile boolean cancelled;
    private volatile Optional<RunWriter> writer = Optional.empty();
    private Optional<ProcessMark> mark = Optional.empty();
    private Optional<VolumeMounts> mounts = Optional.empty();
    private Optional<InstanceVolumes.Attachment> attachment = Optional.empty();
    private boolean started;

    RunVolumes(ProgramVolumes node, InstanceSpec spec, CodeSpec code, Consumer<String> evict) {
        this.node = node;
        this.spec = spec;
        this.code = code;
        this.evict = evict;
        // A supervisor releases the directory as soon as it has ordered the kill.
        WorkDirectories.hold(code.place().workDirectory());
    }

    /**
     * For how long the run has waited for its volumes, was paused or was frozen. A frozen run gets no more time to stop, because
     * it may never thaw. Any thread; it does not block.
     */
    public long pausedNanos() {
        return waited.nanos() + writer.map(own -> own.pausedNanos() + (cancelled ? 0 : own.frozenNanos())).orElse(0L);
    }

    /** Whether the lease of its volumes has ended. Any thread; it does not block. */
    boolean isFrozen() {
        return writer.filter(RunWriter::hasLostLease).isPresent();
    }

    /** Ends the waits before the start. Any thread; it does not block. */
    void cancel() {
        cancelled = true;
        waited.stop();
    }

    /** Waits for the volumes, and returns the run's files with them. The sandbox has all its other files already. */
    RunFiles attach(RunFiles files, Optional<Sandbox> sandbox, InstanceLog log) throws IOException, InterruptedException {
        if (!spec.hasVolumes() && !node.hasPredecessor(this)) {
            return files;
        }
        waited.start();
        try {
            awaitPredecessor();
            return spec.hasVolumes() ? mount(files, sandbox, log) : files;
        } finally {
            waited.stop();
        }
    }

    /** Waits for the volumes, and mounts them in a container. {@link #release} gives them back. */
    void attach(ContainerFiles files, SharedImageVolumes shared, InstanceLog log) throws IOException, InterruptedException {
        if (!spec.hasVolumes() && !node.hasPredecessor(this)) {
            return;
        }
        waited.start();
        try {
            awaitPredecessor();
            if (spec.hasVolumes()) {
                InstanceVolumes.Attachment acquired = acquire(files::seed, shared::prepare, log);
                for (VolumeMount mount : spec.options().volumes().mounts()) {
                    files.mountVolume(mount, acquired.directoryOf(mount));
                }
            }
        } finally {
            waited.stop();
        }
    }

    private void awaitPredecessor() throws IOException, InterruptedException {
        while (!cancelled && node.hasPredecessor(this)) {
            Thread.sleep(POLL_MILLIS);
        }
        if (cancelled) {
            throw new InterruptedIOException("the start was cancelled");
        }
    }

    private RunFiles mount(RunFiles files, Optional<Sandbox> sandbox, InstanceLog log) throws IOException, InterruptedException {
        if (!Machine.THIS.hasProc()) {
            throw new StartFailure(StartFailure.Kind.LASTING, "volumes need Linux");
        }
        mounts = Optional.of(new VolumeMounts(spec.options().volumes().mounts(), files, sandbox));
        return mounts.get().mount(acquire((mount, directory) -> seed(mount, directory, files, log),
                (mount, directory, empty, members) -> {
                    if (empty) {
                        seedShared(Stream.concat(members.get().stream().map(Member::mount), Stream.of(mount)).toList(),
                                directory, files);
                    }
                }, log));
    }

    /** All programs have the same package, so this run finds the files of each member. */
    private void seedShared(List<VolumeMount> mounts, Path directory, RunFiles files) throws IOException {
        for (VolumeMount mount : mounts) {
            if (DurableFiles.list(directory).isEmpty()) {
                seedFromPackage(mount, directory, files);
            }
        }
    }

    private void seedFromPackage(VolumeMount mount, Path directory, RunFiles files) throws IOException {
        if (mount.isInPackage() && Files.isDirectory(files.find(mount.path()))) {
            SeedCopy.copy(files.content(), Optional.empty(), mount.path(), directory, () -> cancelled);
        }
    }

    private void seed(VolumeMount mount, Path directory, RunFiles files, InstanceLog log) throws IOException {
        boolean taken = node.takeovers().seed(spec, mount, directory, () -> cancelled);
        if (taken) {
            log.write("INFO", "volume '" + mount.name() + "' has taken over '" + mount.path() + "' from the previous run");
        } else {
            seedFromPackage(mount, directory, files);
        }
        if (taken || node.takeovers().hasNothingAt(spec, mount)) {
            node.takeovers().noteSeeded(spec, mount);
        }
    }

    private InstanceVolumes.Attachment acquire(Seeder seeder, SharedPreparer shared, InstanceLog log)
            throws IOException, InterruptedException {
        mark = Optional.of(node.takeMark());
        writer = Optional.of(new RunWriter(mark.get(), RunWriter.MAX_PAUSE));
        try {
            node.endOrphans();
            attachment = Optional.of(node.attach(this, new User(seeder, shared)));
        } catch (IOException e) {
            throw StartFailure.of("its volumes are not available", e);
        }
        // A job leaves that to the instance, whose log shall tell of files that were not used.
        if (isInstance()) {
            node.takeovers().finish(spec, log);
        }
        return attachment.get();
    }

    Map<String, String> variables() {
        return mounts.map(VolumeMounts::variables).orElse(Map.of());
    }

    /** See {@link RunWriter#enter}. */
    String enter(long rootPid, ResourceConsumer consumer) throws IOException {
        String firstLine = writer.isEmpty() ? "" : writer.get().enter(rootPid, consumer.freezeFile(), () -> cancelled);
        started = true;
        return firstLine;
    }

    /** See {@link RunWriter#join}. Any thread. */
    String join(long rootPid, BooleanSupplier sessionCancelled) throws IOException {
        return writer.isEmpty() ? "" : writer.get().join(rootPid, sessionCancelled);
    }

    void keepWatched() throws IOException {
        if (writer.isPresent()) {
            writer.get().keepWatched();
        }
    }

    /** Why the run has to fail. */
    Optional<String> problem() {
        return mounts.flatMap(VolumeMounts::problem);
    }

    /** Ends what is left of the run, and gives its volumes back. */
    void release() throws IOException, InterruptedException {
        try {
            if (writer.isPresent()) {
                writer.get().end();
            }
        } finally {
            attachment.ifPresent(InstanceVolumes.Attachment::close);
        }
    }

    /** As {@link #release}, and keeps the run's files if a new volume takes them over. */
    void detach(RunFiles files, Optional<Sandbox> sandbox, InstanceLog log) throws IOException, InterruptedException {
        release();
        List<VolumeMount> heirs = toTakeOver();
        if (heirs.isEmpty()) {
            return;
        }
        try {
            if (sandbox.isPresent() && !sandbox.get().end()) {
                throw new IOException("its processes do not end");
            }
            if (mounts.isPresent()) {
                mounts.get().unlink();
            }
            node.takeovers().keep(spec, heirs, files, sandbox.map(Sandbox::home), log);
        } catch (IOException e) {
            WorkDirectories.hold(files.directory());
            log.write("WARNING", "no volume can take over the files of this run: " + Errors.describe(e) + "; "
                    + files.directory() + " stays until the node's next start");
        }
    }

    /** The new volumes that would start with the files of this run if it ended now. */
    List<VolumeMount> toTakeOver() {
        return started && isInstance() ? node.toTakeOver(spec) : List.of();
    }

    /** The last call but for {@link #sweep}. */
    void close() {
        WorkDirectories.letGo(code.place().workDirectory());
        node.forget(this, mark);
        closed.complete(null);
    }

    /** Removes the working directory if its supervisor has released it while it was held. */
    void sweep() {
        node.directories().sweep();
    }

    InstanceSpec spec() {
        return spec;
    }

    boolean isInstance() {
        return code.kind() != RoleKind.JOB;
    }

    CompletableFuture<Void> closed() {
        return closed;
    }

    private interface Seeder {
        void seed(VolumeMount mount, Path directory) throws IOException;
    }

    private interface SharedPreparer {
        void prepare(VolumeMount mount, Path directory, boolean empty, Supplier<List<Member>> members) throws IOException;
    }

    private final class User implements InstanceVolumes.User {

        private final Seeder seeder;
        private final SharedPreparer shared;

        User(Seeder seeder, SharedPreparer shared) {
            this.seeder = seeder;
            this.shared = shared;
        }

        @Override
        public void seed(VolumeMount mount, Path directory) throws IOException {
            try {
                seeder.seed(mount, directory);
            } catch (StartFailure e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        @Override
        public void prepareShared(VolumeMount mount, Path directory, boolean empty, Supplier<List<Member>> members)
                throws IOException {
            try {
                shared.prepare(mount, directory, empty, members);
            } catch (StartFailure e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        @Override
        public void followLease(Supplier<OptionalLong> deadlineNanos) throws IOException {
            writer.orElseThrow().followLease(deadlineNanos);
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }

        @Override
        public void evict(String reason) {
            evict.accept(reason);
        }

        @Override
        public Pause pause() throws IOException {
            return writer.orElseThrow().pause();
        }

        @Override
        public Set<Long> pids() throws IOException {
            return writer.orElseThrow().pids();
        }
    }
}
