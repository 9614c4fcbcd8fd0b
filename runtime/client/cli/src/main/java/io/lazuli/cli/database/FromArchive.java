package io.lazuli.cli.database;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.database.ArchiveApi;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands that make a new database of the archive of another, in that one's project. They change no database. */
abstract class FromArchive extends NewDatabase {

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "86400", converter = NumberOptions.Seconds.class,
            description = "How long to wait (default: a day).")
    private int timeoutSeconds;

    /** Without an archive the cloud says what is missing: the database, or else its archive. */
    final String projectOf(List<Archive> ofName) {
        return ofName.isEmpty() ? new DatabaseClient(this).show(name()).value().project() : ofName.getFirst().project();
    }

    /** @param toMillis null for now */
    final Integer make(String project, String newName, Long toMillis) {
        ArchiveApi.Progress done = archives().restore(
                project, new ArchiveApi.Restore(newName, name(), toMillis, UUID.randomUUID().toString()), timeoutSeconds);
        Reply<Database> made = made(newName);
        ((ObjectNode) made.json()).put("toMillis", done.toMillis());
        return announce(made, project, "as " + name() + " was at " + ArchiveText.time(done.toMillis()));
    }

    /** The cloud dumps and loads the database, so it needs no archive. */
    final Integer convert(String newName, String locale) {
        String project = projectOf(List.of());
        archives().convert(
                project, new ArchiveApi.Convert(newName, name(), locale, UUID.randomUUID().toString()), timeoutSeconds);
        return announce(made(newName), project, "as a copy of " + name() + " with the locale " + locale);
    }

    private Reply<Database> made(String newName) {
        Reply<Database> made = Patience.patiently(() -> new DatabaseClient(this).show(newName));
        ((ObjectNode) made.json()).put("from", name());
        return made;
    }

    private Integer announce(Reply<Database> made, String project, String origin) {
        String newName = made.value().name();
        report(made, "Created " + newName + " in project " + project + ", " + origin + ".");
        if (!json() && !newName.equals(name())) {
            console().print("'--database " + name() + "=" + newName + "' of 'lazuli deploy' or 'lazuli set' gives it to "
                    + "code that knows " + name() + ".");
        }
        return 0;
    }

    @Command(name = "restore", description = "Makes a new database that is as this one was at a time. This one may be deleted.")
    static final class Restore extends FromArchive {

        @Option(names = "--to", paramLabel = "TIME", description = "Such as '10m ago', 14:03, '2030-01-31 14:03:07' or "
                + "2030-01-31T13:03Z (default for a deleted database: the end of its archive).")
        private String to;

        @Option(names = "--as", paramLabel = "NAME", description = "The new database (default for a deleted one: its name).")
        private String as;

        @Override
        public Integer call() {
            ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
            Optional<Long> given = Optional.ofNullable(to).map(text -> RestoreTime.of(text, now).toEpochMilli());
            String newName = as == null ? name() : DatabaseClient.checked(as);
            List<Archive> ofName = Reply.values(archives().list(name()));
            Optional<Archive> deleted = ArchiveClient.ofDeleted(ofName);
            String project = projectOf(ofName);
            if (deleted.isEmpty() && newName.equals(name())) {
                throw new CliException(name() + " exists, and a restore replaces no database; name a new one with --as");
            }
            long toMillis = given.orElseGet(() -> endOf(deleted));
            long agoMillis = now.toInstant().toEpochMilli() - toMillis;
            console().note("Restoring " + name() + " to " + ArchiveText.time(toMillis) + ", which is "
                    + (agoMillis < 0 ? "in " + Age.of(-agoMillis) : Age.of(agoMillis) + " ago") + ".");
            return make(project, newName, toMillis);
        }

        private long endOf(Optional<Archive> deleted) {
            Archive archive = deleted.orElseThrow(() -> new CliException(
                    "--to must give the time; 'lazuli database copy' makes a database as " + name() + " is now"));
            if (archive.ranges().isEmpty()) {
                throw new CliException(("the archive of " + name() + " has no time to restore. " + archive.failure()).strip());
            }
            return archive.ranges().getLast().toMillis();
        }
    }

    @Command(name = "copy", description = "Makes a new database that is as this one is now.")
    static final class Copy extends FromArchive {

        @Option(names = "--as", paramLabel = "NAME", required = true, description = "The new database.")
        private String as;

        @Option(names = "--locale", paramLabel = "LOCALE",
                description = "Converts the copy to C.UTF-8, C, or a language such as de-DE. It names keys that would collide.")
        private String locale;

        @Override
        public Integer call() {
            String newName = DatabaseClient.checked(as);
            if (locale != null) {
                return convert(newName, locale);
            }
            List<Archive> ofName = Reply.values(archives().list(name()));
            if (ArchiveClient.ofDeleted(ofName).isPresent()) {
                throw new CliException(name() + " is deleted; 'lazuli database restore " + name() + "' brings it back");
            }
            return make(projectOf(ofName), newName, null);
        }
    }
}
