package io.lazuli.host.unsaved;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.log.Mask;
import io.lazuli.host.place.NameFiles;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.agent.UnsavedPath;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells what the programs of a node have written outside their volumes: when it is asked, and after each run. Searches have
 * threads of their own, so they delay only the removal of a run's directories. Any thread.
 */
public final class UnsavedFiles implements WriteWatch {

    /** Tells which volumes of an instance were created before a time. Only a new volume takes over files. It blocks. */
    public interface OldVolumes {

        Set<String> namesOf(InstanceKey instance, long beforeMillis);
    }

    /** For all copies of one request. */
    public static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(UnsavedFiles.class);
    private static final Duration LAST_SEARCH_TIMEOUT = Duration.ofSeconds(10);
    /** A copy that keeps failing has one event in this time. */
    private static final Duration FAILURE_EVENT_INTERVAL = Duration.ofHours(1);
    private static final int MAX_PARALLEL_REQUESTS = 8;
    private static final int MAX_NAMED_PATHS = 5;
    private static final String UNCHECKED = "; not all files could be checked";

    private record Active(WatchedRun run, Mask mask, long startedMillis) {}

    private final Path notes;
    private final WorkDirectories directories;
    private final NameFiles names;
    private final InstanceLogs logs;
    private final LossOutbox outbox;
    private final OldVolumes oldVolumes;
    private final Clock clock;
    private final boolean searchable;
    private final Map<CopyId, Active> active = new ConcurrentHashMap<>();
    private final Map<CopyId, Long> failureEventNanos = new ConcurrentHashMap<>();
    private final Set<CompletableFuture<Void>> lastSearches = ConcurrentHashMap.newKeySet();
    private final Semaphore requests = new Semaphore(MAX_PARALLEL_REQUESTS);
    private volatile List<InstanceSpec> assigned = List.of();

    /** @param data the node's data directory, as an absolute path */
    public UnsavedFiles(Path data, long logMaxBytes, LossOutbox outbox, OldVolumes oldVolumes, Clock clock) {
        this.notes = data.resolve("host/watched");
        this.directories = new WorkDirectories(data.resolve("host/instances"));
        this.names = new NameFiles(data);
        this.logs = new InstanceLogs(data.resolve("log/instances"), logMaxBytes);
        this.outbox = outbox;
        this.oldVolumes = oldVolumes;
        this.clock = clock;
        this.searchable = WrittenFiles.canSearch(data);
    }

    /** Reports the runs that ended with the node's last process. It must come before the first sweep. Blocks briefly. */
    public void reportLeftovers() {
        try {
            for (Path note : DurableFiles.listIfPresent(notes)) {
                try {
                    WatchedRun run = WatchedRun.parse(Files.readString(note));
                    var unused = conclude(new Active(run, Mask.NONE, 0), List.of(), () -> true);
                } catch (CharacterCodingException | IllegalArgumentException e) {
                    LOG.info("The note {} is damaged: {}", note, e.toString());
                    Files.delete(note);
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot tell which files earlier programs have left: {}", e.toString());
        }
    }

    @Override
    public void assign(List<InstanceSpec> instances) {
        assigned = instances;
    }

    @Override
    public Run watch(CodeSpec code, Optional<Path> home) {
        CopyId copy = new CopyId(code.key(), code.generation());
        return assigned.stream().filter(spec -> code.kind() != RoleKind.JOB && spec.copy().equals(copy)).findAny()
                .map(spec -> watch(copy, code.errorMask(), new WatchedRun(
                        spec.key(), spec.tenancy().project(), spec.tenure(), code.place().workDirectory(), home,
                        Optional.of(code.jars().jar()).filter(jar -> ProgramCommand.needsFiles(spec.options())),
                        code.hasOwnSecrets(),
                        spec.options().volumes().mounts().stream().map(VolumeMount::path).toList(),
                        spec.options().hasImage() ? Optional.of(fileClockSeconds()) : Optional.empty())))
                .orElseGet(() -> NONE.watch(code, home));
    }

    /** The times of files lag by a tick. */
    private static long fileClockSeconds() {
        return TimeUnit.MILLISECONDS.toSeconds(Clock.system().epochMillis()) - 1;
    }

    Run watch(CopyId copy, Mask mask, WatchedRun run) {
        Active started = new Active(run, mask, clock.epochMillis());
        active.put(copy, started);
        try {
            Files.createDirectories(notes);
            Files.writeString(noteOf(run), run.format());
        } catch (IOException e) {
            LOG.info("A kill of the node would delete the files of {} without an event: {}", run.key(), e.toString());
        }
        return () -> {
            active.remove(copy, started);
            List<InstanceSpec> next = assigned.stream().filter(spec -> spec.key().equals(copy.key())).toList();
            boolean failed = next.stream().anyMatch(spec -> spec.copy().equals(copy));
            List<VolumeMount> nextVolumes = next.stream().flatMap(spec -> spec.options().volumes().mounts().stream()).toList();
            CompletableFuture<Void> reported = conclude(started, nextVolumes, () -> !failed || takeFailureEvent(copy));
            if (nextVolumes.stream().anyMatch(mount -> !run.volumes().contains(mount.path()))) {
                // The take-over moves the directories away.
                reported.copy().completeOnTimeout(null, SEARCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
            }
        };
    }

    /** Completes when the runs that have ended are reported to the outbox. */
    public CompletableFuture<Void> flush() {
        return CompletableFuture.allOf(lastSearches.toArray(CompletableFuture<?>[]::new));
    }

    /** Returns at once. */
    void search(List<UnsavedSearch.Replaced> copies, Consumer<List<UnsavedSearch.Finding>> answer) {
        Map<Active, List<VolumeMount>> here = new HashMap<>();
        copies.forEach(copy -> Optional.ofNullable(active.get(new CopyId(copy.key(), copy.generation())))
                .ifPresent(running -> here.put(running, copy.nextVolumes())));
        if (here.isEmpty() || !searchable || !requests.tryAcquire()) {
            answer.accept(here.keySet().stream()
                    .map(one -> new UnsavedSearch.Finding(one.run().key(), List.of(), !searchable, List.of(), !searchable))
                    .toList());
            return;
        }
        inThread(() -> {
            try {
                BooleanSupplier overdue = after(SEARCH_TIMEOUT);
                answer.accept(here.entrySet().stream().map(one -> find(one.getKey(), one.getValue(), overdue)).toList());
            } finally {
                requests.release();
            }
        });
    }

    private UnsavedSearch.Finding find(Active one, List<VolumeMount> nextVolumes, BooleanSupplier overdue) {
        WatchedRun run = one.run();
        List<VolumeMount> added = nextVolumes.stream().filter(mount -> !run.volumes().contains(mount.path())).toList();
        Optional<Set<String>> known = added.isEmpty() ? Optional.of(Set.of()) : oldVolumesOf(one);
        Set<String> old = known.orElse(Set.of());
        // An instance that joins a group may leave its node, and its files with it.
        boolean joins = added.stream().anyMatch(VolumeMount::shared);
        UnsavedSearch.Finding found = WrittenFiles.of(run,
                added.stream().filter(mount -> !joins && !old.contains(mount.name())).map(VolumeMount::path).toList(), overdue);
        return new UnsavedSearch.Finding(run.key(), found.paths().stream()
                .map(place -> new UnsavedPath(one.mask().apply(place.path()), place.kind())).toList(),
                found.complete() && known.isPresent(),
                FilesAtVolumes.of(run, added.stream().map(VolumeMount::path).toList()), false);
    }

    private Optional<Set<String>> oldVolumesOf(Active one) {
        try {
            return Optional.of(oldVolumes.namesOf(one.run().key(), one.startedMillis()));
        } catch (RuntimeException e) {
            LOG.info("Cannot tell which volumes take over files of {}: {}", one.run().key(), e.toString());
            return Optional.empty();
        }
    }

    private CompletableFuture<Void> conclude(Active ended, List<VolumeMount> nextVolumes, BooleanSupplier wantsEvent) {
        WatchedRun run = ended.run();
        run.workDirectories().forEach(WorkDirectories::hold);
        CompletableFuture<Void> reported = new CompletableFuture<>();
        lastSearches.add(reported);
        inThread(() -> {
            try {
                UnsavedSearch.Finding found = find(ended, nextVolumes, after(LAST_SEARCH_TIMEOUT));
                Files.deleteIfExists(noteOf(run));
                if (!found.paths().isEmpty() || !found.complete()) {
                    report(run, describe(ended, found), wantsEvent.getAsBoolean());
                }
            } catch (IOException e) {
                LOG.warn("The files of {} are deleted without an event: {}", run.key(), e.toString());
            } finally {
                run.workDirectories().forEach(WorkDirectories::letGo);
                reported.complete(null);
                lastSearches.removeIf(CompletableFuture::isDone);
                directories.sweep();
            }
        });
        return reported;
    }

    private static String describe(Active ended, UnsavedSearch.Finding found) {
        List<UnsavedPath> paths = found.paths();
        if (paths.isEmpty()) {
            return UNCHECKED;
        }
        // The mask has gone with the node's last process.
        if (ended.run().hasSecrets() && ended.mask().isEmpty()) {
            return "; the names are left out, because they may contain secrets";
        }
        return ": " + paths.stream().sorted(Comparator.comparing(UnsavedPath::kind)).limit(MAX_NAMED_PATHS)
                .map(UnsavedPath::shown).collect(Collectors.joining(", "))
                + (paths.size() > MAX_NAMED_PATHS ? " and more" : found.complete() ? "" : UNCHECKED);
    }

    private void report(WatchedRun run, String detail, boolean withEvent) throws IOException {
        String message = "Instance " + run.key() + " has ended, and what it wrote outside volumes is deleted" + detail;
        // After a purge the log may be another project's.
        if (names.tenureOf(run.key().deployment()) == run.tenure()) {
            try (InstanceLog log = logs.of(run.key())) {
                log.write("WARNING", message);
            }
        }
        if (withEvent) {
            outbox.add(new LossOutbox.Loss(clock.epochMillis(), run.key().deployment(), run.project(), message));
        }
    }

    private boolean takeFailureEvent(CopyId copy) {
        long nowNanos = clock.nanos();
        failureEventNanos.values().removeIf(atNanos -> nowNanos - atNanos >= FAILURE_EVENT_INTERVAL.toNanos());
        return failureEventNanos.putIfAbsent(copy, nowNanos) == null;
    }

    private Path noteOf(WatchedRun run) {
        return notes.resolve(run.directory().getFileName());
    }

    private BooleanSupplier after(Duration timeout) {
        long startNanos = clock.nanos();
        return () -> clock.nanos() - startNanos > timeout.toNanos();
    }

    /** Not virtual: calls of the file system keep a carrier. */
    private static void inThread(Runnable search) {
        Thread.ofPlatform().daemon().name("unsaved-files")
                .uncaughtExceptionHandler((thread, e) -> LOG.warn("A search for unsaved files has failed", e)).start(search);
    }

    /** The actor that answers for one node. */
    public Behavior<UnsavedSearch.Request> responder() {
        return Behaviors.setup(context -> {
            context.getSystem().receptionist().tell(Receptionist.register(UnsavedSearch.SERVICE_KEY, context.getSelf()));
            return Behaviors.receiveMessage(request -> {
                search(request.copies(), findings -> request.replyTo().tell(new UnsavedSearch.Reply(findings)));
                return Behaviors.same();
            });
        });
    }
}
