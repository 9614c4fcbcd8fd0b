package io.lazuli.backup.service;

import io.lazuli.service.periodic.Lease;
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
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the backups that {@code lazuli.backup} asks for. Nodes with the same schedule take turns by a stored
 * {@link ScheduleState}. Two runs at a time waste work but do no harm, so a runner that has lost its lease is only interrupted.
 */
public final class ScheduledBackups implements Lease {

    /** Between two looks at the schedule, and between two renewals of the lease. */
    static final Duration INTERVAL = Duration.ofSeconds(10);
    /** The id of a schedule follows. */
    static final String DOCUMENTS = "backup-schedule/";

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final String WARNING = "backup";
    private static final String HAS_GAPS = "the last scheduled backup lacks ";

    private final ScheduleSettings settings;
    private final BackupSource source;
    private final Documents documents;
    private final FormatLevel level;
    private final NodeWarnings warnings;
    private final Clock clock;

    ScheduledBackups(ScheduleSettings settings, BackupSource source, Documents documents, FormatLevel level,
            NodeWarnings warnings, Clock clock) {
        this.level = level;
        this.settings = settings;
        this.source = source;
        this.documents = documents;
        this.warnings = warnings;
        this.clock = clock;
    }

    @Override
    public Optional<Turn> acquire() {
        if (!level.hasReached(FormatLevel.BACKUPS)) {
            warnings.raise(WARNING, "no backups are made until this node is in a cloud whose nodes all know backups");
            return Optional.empty();
        }
        String run = UUID.randomUUID().toString();
        UnaryOperator<ScheduleState> begin = state -> state.begin(settings.schedule(), run, clock.epochMillis()).orElse(state);
        ScheduleState state = Blocking.await(documents.read(document())).map(ScheduledBackups::parse)
                .filter(stored -> begin.apply(stored).equals(stored))
                .orElseGet(() -> change(begin));
        if (state.runner().equals(run)) {
            return Optional.of(new Backup(run));
        }
        warnOf(state);
        return Optional.empty();
    }

    private void warnOf(ScheduleState state) {
        if (!state.error().isEmpty()) {
            warnings.raise(WARNING, "the last scheduled backup has failed, so the newest data have no backup: " + state.error());
        } else if (state.removalProblem().startsWith(HAS_GAPS)) {
            warnings.raise(WARNING, state.removalProblem());
        } else if (!state.removalProblem().isEmpty()) {
            warnings.raise(WARNING, "the scheduled backup was made, but old ones keep their room: " + state.removalProblem());
        } else {
            warnings.clear(WARNING);
        }
    }

    /** One scheduled backup. */
    private final class Backup implements Turn {

        private final String id;
        private String removalProblem = "";

        Backup(String id) {
            this.id = id;
        }

        @Override
        public void run() {
            removalProblem = backUpAndPrune(settings, source);
        }

        @Override
        public boolean renew() {
            return change(state -> state.renewed(id, clock.epochMillis())).runner().equals(id);
        }

        @Override
        public void release(Optional<Throwable> failure) {
            Optional<String> error = failure.map(cause -> String.valueOf(CloudCalls.translate(cause).getMessage()));
            warnOf(change(state -> error.isPresent()
                    ? state.failed(id, error.get(), clock.epochMillis())
                    : state.succeeded(id, removalProblem, clock.epochMillis())));
        }
    }

    /**
     * Returns what the backup lacks, else why unused data stay, else nothing. Neither is a failed backup: further tries would
     * push out older generations.
     */
    public static String backUpAndPrune(ScheduleSettings settings, BackupSource source) {
        try (Destination destination = settings.destination().get()) {
            Repository repository = new Repository(destination);
            BackupResult result = repository.backup(source, settings.request(), progress -> { });
            LOG.info("backup {} is in {}; {} bytes were added", result.generation().id(), destination, result.writtenBytes());
            String removalProblem;
            try {
                removalProblem = repository.prune(settings.keep(), progress -> { }).deferred();
            } catch (BackupException e) {
                removalProblem = e.getMessage();
            }
            return result.generation().gaps().isEmpty() ? removalProblem : HAS_GAPS + result.generation().describeGaps();
        }
    }

    private ScheduleState change(UnaryOperator<ScheduleState> change) {
        return parse(Blocking.await(documents.update(document(), text -> TransferJson.MAPPER.valueToTree(
                change.apply(text.map(ScheduledBackups::parse).orElseGet(() -> ScheduleState.first(clock.epochMillis()))))
                .toString())));
    }

    private String document() {
        return DOCUMENTS + settings.id();
    }

    private static ScheduleState parse(String json) {
        try {
            return TransferJson.MAPPER.readValue(json, ScheduleState.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
