package io.lazuli.database.archive;

import io.lazuli.api.ApiException;
import io.lazuli.api.Resource;
import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.SeededDatabases;
import io.lazuli.database.model.Topology;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.projects.ProjectData;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restores and erases archives for any node. It keeps no state: a restore is found by asking all storage nodes. */
record CloudArchives(ArchiveCatalog catalog, SeededDatabases seeded) implements ArchiveOperations, ProjectData {

    private static final Logger LOG = LoggerFactory.getLogger(CloudArchives.class);
    /** Each repetition of a request is an entry of the audit log. */
    private static final Duration ANSWER_WAIT = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration LAST_COMMITS_TIMEOUT = Duration.ofSeconds(8);

    @Override
    public List<ArchiveApi.Archive> list() {
        return catalog.list();
    }

    @Override
    public ArchiveApi.Progress restore(SeededDatabases.SeedRequest seedRequest, String from, OptionalLong toMillis) {
        if (!catalog.settings().isOn()) {
            throw new DatabaseException(Reason.CONFLICT, "this cloud keeps no archives: lazuli.database.archive.retention is 0");
        } else if (!catalog.isOn()) {
            throw ApiException.nodesTooOld("archives of databases", FormatLevel.REPORTS);
        }
        String key = seedRequest.project() + "/" + seedRequest.name() + "/" + seedRequest.requestId();
        for (long deadlineNanos = System.nanoTime() + ANSWER_WAIT.toNanos(); ; LockSupport.parkNanos(POLL_INTERVAL.toNanos())) {
            List<RestoreEndpoint.PollReply> replies = catalog.restoreClient().poll(key);
            Optional<RestoreEndpoint.State> found = replies.stream().flatMap(reply -> reply.state().stream())
                    .min(Comparator.comparing(state -> state.refusal().isPresent()));
            Optional<Boolean> serves =
                    seeded.await(seedRequest, Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime())));
            if (serves.isPresent()) {
                long totalBytes = found.map(RestoreEndpoint.State::totalBytes).orElse(0L);
                return new ArchiveApi.Progress(
                        seedRequest.name(), serves.get() ? ArchiveApi.Progress.DONE : "starting", totalBytes,
                        totalBytes, found.map(RestoreEndpoint.State::toMillis).orElse(toMillis.orElse(0)));
            }
            RestoreEndpoint.State state = found.orElseGet(() -> begin(key, seedRequest, from, toMillis, replies));
            if (state.refusal().isPresent()) {
                throw new DatabaseException(state.refusal().get(), state.message());
            } else if (System.nanoTime() - deadlineNanos >= 0) {
                return new ArchiveApi.Progress(seedRequest.name(), state.step(), state.doneBytes(), state.totalBytes(),
                        state.toMillis());
            }
        }
    }

    @Override
    public void purge(String name, String project) {
        eraseDeleted(manifest -> manifest.name().equals(name) && manifest.project().equals(project));
    }

    /** A database is about to be deleted, so its archive gets its last commits. A project takes its archives with it. */
    @Override
    public CompletionStage<?> forget(Resource resource) {
        return CompletableFuture.runAsync(() -> {
            if (resource.kind() == Resource.Kind.PROJECT) {
                eraseDeleted(manifest -> manifest.project().equals(resource.name()));
            } else if (resource.equals(Resource.database(resource.name())) && catalog.isOn()) {
                awaitLastCommits(resource.name());
            }
        }, Thread::startVirtualThread);
    }

    private RestoreEndpoint.State begin(
            String key, SeededDatabases.SeedRequest seedRequest, String from, OptionalLong toMillis,
            List<RestoreEndpoint.PollReply> replies) {
        // A grant on the new name alone admits the request if that database exists. It must learn nothing of another.
        seeded.check(seedRequest);
        long nowMillis = catalog.node().clock().epochMillis();
        ArchiveCatalog.Entry source = ArchiveChoice.of(from, catalog.all(false).stream()
                .filter(each -> each.head().name().equals(from) && each.head().project().equals(seedRequest.project())).toList(),
                toMillis, nowMillis);
        RestoreEndpoint.RecoveryTarget newest = source.live().isPresent() ? RestoreEndpoint.RecoveryTarget.NOW
                : RestoreEndpoint.RecoveryTarget.LAST;
        RestoreEndpoint.Task task = new RestoreEndpoint.Task(
                source.id(), toMillis.isPresent() ? RestoreEndpoint.RecoveryTarget.TIME : newest, toMillis.orElse(0),
                Optional.of(seedRequest));
        return catalog.restoreClient().begin(key, task, replies, seeded.nodes(source.head().majorVersion()));
    }

    private void eraseDeleted(Predicate<ArchiveManifest> which) {
        if (catalog.node().formatLevel().hasReached(FormatLevel.REPORTS)) {
            catalog.all(false).stream().filter(each -> each.live().isEmpty() && which.test(each.head())).forEach(each -> {
                catalog.store().erase(each.id());
                LOG.info("the archive of the deleted database '{}' ({}) is erased", each.head().name(), each.id());
            });
        }
    }

    /** An archive that fails must not keep a database from being deleted: that may be what makes room. */
    private void awaitLastCommits(String name) {
        Optional<Topology.Route> route = Optional.ofNullable(catalog.node().require(Topology.class).routes().get(name))
                .filter(found -> found.primary().isPresent());
        try {
            if (route.isPresent()) {
                catalog.await(route.get().id(), RestoreEndpoint.RecoveryTarget.NOW, 0, LAST_COMMITS_TIMEOUT);
            }
        } catch (InterruptedException | RuntimeException e) {
            LOG.warn("the archive of database '{}' lacks its last commits: {}", name, ArchiveContext.words(e));
        }
    }
}
