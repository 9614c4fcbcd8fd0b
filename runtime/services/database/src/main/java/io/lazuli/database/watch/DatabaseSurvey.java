package io.lazuli.database.watch;

import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Supervisors;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the supervisors of all live databases at once. Any thread that may block. */
record DatabaseSurvey(Databases databases, Supervisors supervisors, RecentArchives archives) {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseSurvey.class);
    /** Shorter than its callers wait, so that one silent supervisor hides no other database. */
    private static final long ANSWER_TIMEOUT_MILLIS = 2_000;
    private static final Duration ARCHIVE_INTERVAL = Duration.ofSeconds(5);

    List<DatabaseObservation> look() {
        List<CompletionStage<DatabaseObservation>> asked = databases.list().stream().map(Databases.Entry::definition)
                .map(definition -> ask(definition).thenCombine(archives.readEvery(ARCHIVE_INTERVAL),
                        (status, all) ->
                                new DatabaseObservation(definition, status, Optional.ofNullable(all.get(definition.id())))))
                .toList();
        return asked.stream().map(Blocking::await).toList();
    }

    List<DatabaseFacts.Database> states() {
        return look().stream().map(DatabaseObservation::facts).toList();
    }

    DatabaseFacts facts() {
        List<DatabaseFacts.Database> all = states();
        return new DatabaseFacts(all, all.isEmpty() ? List.of() : Blocking.await(supervisors.engines()).stream()
                .map(offer -> new DatabaseFacts.Engine(offer.node(), offer.majorVersions(), offer.obstacle())).toList());
    }

    private CompletionStage<Optional<DatabaseStatus>> ask(Definition definition) {
        return supervisors.status(definition.id()).thenApply(Optional::of)
                .toCompletableFuture().orTimeout(ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).exceptionally(failure -> {
                    LOG.debug("database {} cannot be looked at now: {}", definition, Failures.cause(failure).toString());
                    return Optional.empty();
                });
    }
}
