package io.lazuli.cli.database;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Asks for the archives of databases, and waits for restores.
 *
 * @param admin without the guard of {@code --project}, because another project may have taken the name of a deleted database
 */
record ArchiveClient(AdminClient admin, Console console) {

    /** A command that only mentions an archive does not wait for a storage that is away. */
    private static final Duration GLANCE_TIMEOUT = Duration.ofSeconds(3);
    private static final String TIMED_OUT = "OperationTimedOut";

    /**
     * The live one first, and then the one that was deleted last. A cloud of an earlier release has none.
     *
     * @param name empty for all
     */
    List<Reply<Archive>> list(String name) {
        return Patience.ifReachable(() -> list(admin, name));
    }

    /** It warns, and does not fail, if the cloud cannot tell. */
    Optional<Reply<Archive>> of(DatabaseApi.Database database) {
        try {
            return list(admin.impatient(GLANCE_TIMEOUT), database.name()).stream()
                    .filter(archive -> archive.value().id().equals(database.id())).findAny();
        } catch (AdminException | CliException e) {
            console.note("lazuli: warning: the archive of " + database.name() + " is not known: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static List<Reply<Archive>> list(AdminClient admin, String name) {
        return Lookup.ifSupported(() -> admin.ask(ArchiveApi.LIST, new ArchiveApi.Search(name.isEmpty() ? null : name)))
                .map(reply -> reply.elements(ArchiveApi.Archives::archives, "archives")).orElse(List.of());
    }

    /** The archive that the name stands for, if no live database has that name. */
    static Optional<Archive> ofDeleted(List<Archive> ofName) {
        if (ofName.isEmpty() || ofName.getFirst().deletedAtMillis() == 0) {
            return Optional.empty();
        }
        List<String> projects = ofName.stream().map(Archive::project).distinct().sorted().toList();
        if (projects.size() > 1) {
            throw new CliException("the projects " + String.join(", ", projects) + " each had a database '"
                    + ofName.getFirst().database() + "'; choose one with --project");
        }
        return Optional.of(ofName.getFirst());
    }

    void purge(String project, String name) {
        try {
            Patience.patiently(() -> slowIn(project).call(ArchiveApi.PURGE, new DatabaseApi.OfDatabase(name)));
        } catch (AdminException e) {
            if (!e.isUnknownRoute()) {
                throw new CliException(name + " is deleted, but its archive stays: " + e.getMessage());
            }
        }
    }

    ArchiveApi.Progress restore(String project, ArchiveApi.Restore request, int timeoutSeconds) {
        AdminClient slow = slowIn(project);
        return follow(request.database(), () -> slow.call(ArchiveApi.RESTORE, request), "keeps no archives of databases",
                timeoutSeconds);
    }

    void convert(String project, ArchiveApi.Convert request, int timeoutSeconds) {
        AdminClient slow = slowIn(project);
        follow(request.database(), () -> slow.call(ArchiveApi.CONVERT, request), "has no locales of databases", timeoutSeconds);
    }

    /**
     * Repeats the request at whichever node answers, until the new database serves.
     *
     * @param ifUnknown what is to say of a version that lacks the request
     */
    private ArchiveApi.Progress follow(String database, Supplier<ArchiveApi.Progress> request, String ifUnknown,
            int timeoutSeconds) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        do {
            try {
                ArchiveApi.Progress progress = Patience.patiently(request);
                if (progress.hasEnded()) {
                    return progress;
                }
                console.progress(database + ": " + progress.step() + (progress.totalBytes() == 0 ? "" : ", "
                        + ByteCount.of((double) progress.doneBytes()) + " of " + ByteCount.of((double) progress.totalBytes())));
            } catch (AdminException e) {
                if (e.isUnknownRoute()) {
                    throw new CliException("the cloud's version of Lazuli " + ifUnknown + "; upgrade it first");
                }
                if (!e.code().equals(TIMED_OUT)) {
                    throw e;
                }
                console.progress("trying again: " + e.getMessage());
            }
            Processes.pause();
        } while (System.nanoTime() - deadlineNanos < 0);
        throw new CliException(database + " does not serve after " + timeoutSeconds + " s; --timeout waits longer");
    }

    private AdminClient slowIn(String project) {
        return admin.inProject(Optional.of(project)).impatient(DatabaseClient.SLOW_TIMEOUT);
    }
}
