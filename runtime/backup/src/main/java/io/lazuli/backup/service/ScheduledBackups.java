package io.lazuli.backup.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.BackupResult;
import io.lazuli.backup.Repository;
import io.lazuli.backup.destination.Destination;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.service.documents.Documents;
import java.io.UncheckedIOException;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the backups that {@code lazuli.backup} asks for. Nodes with the same schedule take turns by a stored
 * {@link ScheduleState}. Two runs at a time waste work but do no harm, so a runner that has lost its lease is only interrupted.
 */
public final class ScheduledBackups implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final String WARNING = "backup";
    private static final long LOOK_MILLIS = 10_000;

    private final ScheduleSettings settings;
    private final BackupSource source;
    private final Documents documents;
    private final FormatLevel level;
    private final NodeWarnings warnings;
    private final Clock clock;
    private final Thread loop = Thread.ofVirtual().name("backup-schedule").unstarted(this::loop);

    ScheduledBackups(ScheduleSettings settings, BackupSource source, Documents documents, FormatLevel level,
            NodeWarnings warnings, Clock clock) {
        this.level = level;
        this.settings = settings;
        this.source = source;
        this.documents = documents;
        this.warnings = warnings;
        this.clock = clock;
    }

    void start() {
        loop.start();
    }

    private void loop() {
        while (true) {
            try {
                Thread.sleep(LOOK_MILLIS);
                if (level.hasReached(FormatLevel.BACKUPS)) {
                    look();
                } else {
                    warnings.raise(WARNING, "no backups are made until this node is in a cloud whose nodes all know backups");
                }
            } catch (InterruptedException closed) {
                return;
            } catch (RuntimeException e) {
                LOG.warn("the schedule of backups cannot be read or written, and is tried again: {}", e.toString());
            }
        }
    }

    private void look() throws InterruptedException {
        String run = UUID.randomUUID().toString();
        UnaryOperator<ScheduleState> begin = state -> state.begin(settings.schedule(), run, clock.epochMillis()).orElse(state);
        ScheduleState state = Blocking.await(documents.read(document())).map(ScheduledBackups::parse)
                .filter(stored -> begin.apply(stored).equals(stored))
                .orElseGet(() -> change(begin));
        if (state.runner().equals(run)) {
            state = change(backUp(run));
        }
        if (!state.error().isEmpty()) {
            warnings.raise(WARNING, "the last scheduled backup has failed, so the newest data have no backup: " + state.error());
        } else if (!state.removalProblem().isEmpty()) {
            warnings.raise(WARNING, "the scheduled backup was made, but old ones keep their room: " + state.removalProblem());
        } else {
            warnings.clear(WARNING);
        }
    }

    /** Returns the change that records how it has ended. */
    private UnaryOperator<ScheduleState> backUp(String run) throws InterruptedException {
        FutureTask<String> task = new FutureTask<>(() -> backUpAndPrune(settings, source));
        Thread.ofPlatform().name("backup").daemon().start(task);
        try {
            while (true) {
                try {
                    String removalProblem = task.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                    return state -> state.succeeded(run, removalProblem, clock.epochMillis());
                } catch (TimeoutException goesOn) {
                    if (hasLostLease(run)) {
                        return UnaryOperator.identity();
                    }
                }
            }
        } catch (ExecutionException e) {
            String error = String.valueOf(CloudCalls.translate(e.getCause()).getMessage());
            return state -> state.failed(run, error, clock.epochMillis());
        } finally {
            task.cancel(true);
        }
    }

    private boolean hasLostLease(String run) {
        try {
            return !change(state -> state.renewed(run, clock.epochMillis())).runner().equals(run);
        } catch (RuntimeException e) {
            LOG.warn("the lease of a scheduled backup was not renewed: {}", e.toString());
            return false;
        }
    }

    /** Returns why unused data stay, or nothing. That is no failed backup: further tries would push out older generations. */
    public static String backUpAndPrune(ScheduleSettings settings, BackupSource source) {
        try (Destination destination = settings.destination().get()) {
            Repository repository = new Repository(destination);
            BackupResult result = repository.backup(source, settings.request(), progress -> { });
            LOG.info("backup {} is in {}; {} bytes were added", result.generation().id(), destination, result.writtenBytes());
            try {
                return repository.prune(settings.keep(), progress -> { }).deferred();
            } catch (BackupException e) {
                return e.getMessage();
            }
        }
    }

    private ScheduleState change(UnaryOperator<ScheduleState> change) {
        return parse(Blocking.await(documents.update(document(), text -> TransferJson.MAPPER.valueToTree(
                change.apply(text.map(ScheduledBackups::parse).orElseGet(() -> ScheduleState.first(clock.epochMillis()))))
                .toString())));
    }

    private String document() {
        return "backup-schedule/" + settings.id();
    }

    private static ScheduleState parse(String json) {
        try {
            return TransferJson.MAPPER.readValue(json, ScheduleState.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        loop.interrupt();
    }
}
