package io.lazuli.database.backup;

import io.lazuli.api.ApiException;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.SeededDatabases;
import io.lazuli.database.model.SeededDatabases.SeedRequest;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.model.Upstream;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.ServiceContext;
import java.time.Duration;
import java.util.Optional;

/**
 * Makes copies with another locale for any node. It keeps no state: the catalog has the request's id with a hidden database, and
 * that database's primary has the {@link Conversion}. Each repetition of the request takes the next step.
 */
final class CloudConversions implements ConversionRoutes.Conversions {

    private static final String STARTING = "starting";
    private static final String LOADING = "loading";
    private static final Duration SERVING_WAIT = Duration.ofSeconds(3);
    /** For the hidden database to serve. */
    private static final Duration MAX_START_TIME = Duration.ofMinutes(3);
    /** No copy begins beside so many hidden databases. Each has up to three servers. */
    private static final int MAX_HIDDEN = 8;

    private final ServiceContext node;
    private final Databases databases;
    private final Supervisors supervisors;
    private final BackupJobClient jobs;

    CloudConversions(ServiceContext node) {
        this.node = node;
        this.databases = node.require(Databases.class);
        this.supervisors = node.require(Supervisors.class);
        this.jobs = new BackupJobClient(node.system());
    }

    @Override
    public String advance(SeedRequest seedRequest, String from, String locale) {
        if (!node.formatLevel().hasReached(FormatLevel.DATABASE_OPTIONS)) {
            throw ApiException.nodesTooOld("locales of databases", FormatLevel.DATABASE_OPTIONS);
        }
        Databases.Entry copy = databases.madeFor(seedRequest).orElseGet(() -> begin(seedRequest, from, locale));
        String id = copy.definition().id();
        if (copy.definition().life() == Definition.Life.LIVE) {
            return databases.awaitServing(id, SERVING_WAIT) ? ArchiveApi.Progress.DONE : STARTING;
        }
        try {
            return load(seedRequest, copy, from);
        } catch (BackupException e) {
            if (e.reason() == BackupException.Reason.WORKING) {
                return LOADING;
            } else if (e.reason() != BackupException.Reason.BUSY) {
                discard(id);
            }
            // After a load that has broken off, the next repetition begins anew.
            throw new DatabaseException(e.reason() == BackupException.Reason.FAILED ? Reason.CONFLICT : Reason.BUSY,
                    from + " was not copied with the locale " + locale + ": " + e.getMessage());
        } catch (DatabaseException e) {
            if (!e.isTemporary()) {
                discard(id);
            }
            throw e;
        }
    }

    private Databases.Entry begin(SeedRequest seedRequest, String from, String locale) {
        // A grant on the new name alone admits the request if that database exists. It must learn nothing of another.
        node.require(SeededDatabases.class).check(seedRequest);
        Definition original = original(seedRequest, from);
        // It fails unless the original serves.
        primary(original);
        if (databases.hidden().size() >= MAX_HIDDEN) {
            throw new DatabaseException(Reason.CONFLICT, MAX_HIDDEN + " databases are being copied or restored; try again later");
        }
        return databases.addHidden(seedRequest, original.majorVersion(), original.options().inheritable().withLocale(locale));
    }

    private String load(SeedRequest seedRequest, Databases.Entry entry, String from) {
        Definition copy = entry.definition();
        boolean serves = databases.awaitServing(copy.id(), SERVING_WAIT);
        DatabaseStatus status = Blocking.await(supervisors.status(copy.id()));
        if (!serves && Math.abs(node.clock().epochMillis() - entry.createdMillis()) < MAX_START_TIME.toMillis()) {
            return STARTING;
        } else if (!serves) {
            throw new DatabaseException(Reason.CONFLICT, "the copy does not serve. " + String.join(" ", status.problems()));
        } else if (status.room() != DiskPressure.AMPLE) {
            throw new DatabaseException(Reason.CONFLICT, "nothing was copied, because a disk is nearly full");
        }
        Upstream primary = primary(copy);
        BackupJobClient.Handle job = new BackupJobClient.Handle(copy.id(), primary.address().node());
        try {
            jobs.call(job, new BackupJobRegistry.Follow());
        } catch (BackupException e) {
            if (e.reason() != BackupException.Reason.GONE) {
                throw e;
            }
            jobs.call(job, new BackupJobRegistry.Begin(copy.name(), copy.majorVersion(), primary, Optional.of(from), true,
                    Optional.of(primary(original(seedRequest, from)))));
            jobs.call(job, new BackupJobRegistry.Follow());
        }
        databases.publish(copy.id(), false);
        jobs.end(copy.id());
        return STARTING;
    }

    private Definition original(SeedRequest seedRequest, String from) {
        return databases.find(from).map(Databases.Entry::definition)
                .filter(found -> found.project().equals(seedRequest.project()))
                .orElseThrow(() -> new DatabaseException(Reason.NOT_FOUND, "there is no database '" + from + "'"));
    }

    private Upstream primary(Definition database) {
        return Blocking.await(supervisors.primary(database.id()));
    }

    private void discard(String id) {
        jobs.end(id);
        databases.discard(id);
    }
}
