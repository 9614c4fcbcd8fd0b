package io.lazuli.host.program;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.program.RunProcesses.Task;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the programs of one node with its volumes. It knows the present runs and their successors. Any thread. */
public final class ProgramVolumes {

    private static final Logger LOG = LoggerFactory.getLogger(ProgramVolumes.class);
    private static final long POLL_MILLIS = 20;
    private static final int MAX_KILLS = 500;
    /** Of the whole JVM, because the runs of an agent that has ended are no orphans. Bounded by the runs. */
    private static final Set<ProcessMark> MARKS_IN_USE = ConcurrentHashMap.newKeySet();

    private final InstanceVolumes volumes;
    private final Path dataDirectory;
    private final Takeovers takeovers;
    private final WorkDirectories directories;
    /** The oldest first. */
    private final List<RunVolumes> runs = new CopyOnWriteArrayList<>();
    private volatile List<InstanceSpec> assigned = List.of();
    private volatile boolean orphansEnded;

    public ProgramVolumes(InstanceVolumes volumes, Path dataDirectory) {
        this.volumes = volumes;
        this.dataDirectory = dataDirectory;
        this.takeovers = new Takeovers(dataDirectory.resolve("host/takeovers"));
        this.directories = new WorkDirectories(dataDirectory.resolve("host/instances"));
    }

    /** To be called before the copies that these replace are stopped. */
    public void assign(List<InstanceSpec> instances) {
        assigned = instances.stream().filter(InstanceSpec::hasVolumes).toList();
    }

    /** For a run that starts now, with or without volumes. @param evict is called from any thread */
    public RunVolumes open(InstanceSpec spec, CodeSpec code, Consumer<String> evict) {
        RunVolumes run = new RunVolumes(this, spec, code, evict);
        runs.add(run);
        return run;
    }

    /** Completes when the present runs with volumes have ended, and their last snapshots are stored or have failed. */
    public CompletionStage<Void> flush() {
        return CompletableFuture.allOf(runs.stream().filter(run -> run.spec().hasVolumes()).map(RunVolumes::closed)
                .toArray(CompletableFuture<?>[]::new)).thenCompose(ended -> volumes.flush()).exceptionally(failure -> {
                    LOG.warn("The last snapshots of volumes may be missing: {}", failure.toString());
                    return null;
                });
    }

    /** Ends orphans, and removes old files that no volume has taken over. Blocks. */
    public void cleanUp() {
        try {
            takeovers.sweep(Clock.system().epochMillis());
            endOrphans();
        } catch (IOException e) {
            LOG.warn("Cannot clean up after earlier runs: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** These digests and those that new volumes still need. Blocks. */
    public Set<String> withPackagesOfTakeovers(Set<String> digests) {
        return UncheckedIo.get(() -> Stream.concat(digests.stream(), takeovers.packages().stream()).collect(Collectors.toSet()));
    }

    /** Kills the writers that have outlived both an earlier process of this node and their watcher. Blocks. */
    void endOrphans() throws IOException, InterruptedException {
        if (orphansEnded || !Machine.THIS.hasProc() || !Files.exists(dataDirectory)) {
            return;
        }
        int node = nodeNumber();
        RunProcesses orphans = new RunProcesses(mark -> mark.isOfNode(node) && !MARKS_IN_USE.contains(mark));
        for (int kills = 1; orphans.kill(); kills++) {
            if (kills == MAX_KILLS) {
                throw new IOException("the processes " + orphans.look().stream().map(Task::pid).toList()
                        + " from before the node's start do not end, and may write to volumes");
            }
            Thread.sleep(POLL_MILLIS);
        }
        orphansEnded = true;
    }

    /** The path would not do, because nodes in containers may have the same one. */
    private int nodeNumber() throws IOException {
        String inode = Files.readAttributes(dataDirectory, BasicFileAttributes.class).fileKey().toString();
        return UUID.nameUUIDFromBytes(inode.getBytes(StandardCharsets.UTF_8)).hashCode();
    }

    ProcessMark takeMark() throws IOException {
        ProcessMark mark = ProcessMark.of(nodeNumber(), UUID.randomUUID().hashCode());
        MARKS_IN_USE.add(mark);
        return mark;
    }

    void releaseMark(ProcessMark mark) {
        MARKS_IN_USE.remove(mark);
    }

    void forget(RunVolumes run, Optional<ProcessMark> mark) {
        runs.remove(run);
        mark.ifPresent(MARKS_IN_USE::remove);
    }

    /** An instance's supervisor keeps the spec with which it began, but the version for its volumes may have changed since. */
    InstanceVolumes.Attachment attach(RunVolumes run, InstanceVolumes.User user) throws IOException, InterruptedException {
        InstanceSpec spec = run.spec();
        return volumes.attach(assigned.stream().filter(newer -> run.isInstance() && newer.copy().equals(spec.copy())).findAny()
                .map(newer -> spec.withVolumeVersion(newer.volumeVersion())).orElse(spec), user);
    }

    /** Whether an earlier run of the instance has to end first. It may be dying, or have files for a new volume. */
    boolean hasPredecessor(RunVolumes run) {
        InstanceSpec spec = run.spec();
        return runs.stream().takeWhile(other -> !other.equals(run))
                .filter(other -> other.isInstance() && other.spec().key().equals(spec.volumeOwner())).map(RunVolumes::spec)
                .anyMatch(old -> run.isInstance()
                        ? spec.options().volumes().forbidsOverlap() || old.options().volumes().forbidsOverlap()
                        : !newMounts(old, spec).isEmpty() && (spec.volumeVersion().number() > 0 || !toTakeOver(old).isEmpty()));
    }

    /** The volumes of the copy's assigned successor that start with the copy's files. An image leaves none. */
    List<VolumeMount> toTakeOver(InstanceSpec old) {
        if (old.options().hasImage()) {
            return List.of();
        }
        return assigned.stream().filter(next -> takeovers.directoryOf(next).equals(takeovers.directoryOf(old)))
                .map(next -> newMounts(old, next)).filter(mounts -> !mounts.isEmpty()).findFirst().orElse(List.of());
    }

    /** The files of several instances are never merged, so a shared volume takes over none. */
    private static List<VolumeMount> newMounts(InstanceSpec old, InstanceSpec next) {
        return next.options().volumes().mounts().stream().filter(mount -> !mount.shared())
                .filter(mount -> old.options().volumes().mounts().stream()
                        .noneMatch(had -> (mount.path() + "/").startsWith(had.path() + "/"))).toList();
    }

    Takeovers takeovers() {
        return takeovers;
    }

    WorkDirectories directories() {
        return directories;
    }
}
