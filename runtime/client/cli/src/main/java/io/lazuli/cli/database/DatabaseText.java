package io.lazuli.cli.database;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Databases for people. */
final class DatabaseText {

    private DatabaseText() {}

    static String table(DatabaseApi.Databases all) {
        Table table = new Table("NAME", "PROJECT", "STATE", "PRIMARY", "STANDBYS", "LAG", "SIZE", "CONNECTIONS");
        StringBuilder problems = new StringBuilder();
        for (Database database : all.databases()) {
            List<DatabaseApi.Copy> standbys = database.copies().stream().filter(copy -> copy.role().equals("standby")).toList();
            table.row(database.name(), database.project(), database.state(), database.serves() ? database.primary() : "-",
                    standbys.isEmpty() ? "-" : String.join(",", standbys.stream().map(DatabaseApi.Copy::node).toList()),
                    lag(standbys.stream().mapToLong(DatabaseApi.Copy::lagBytes).max().orElse(-1)), size(database.sizeBytes()),
                    database.copies().isEmpty() ? "-" : database.connections());
            database.problems().forEach(problem -> problems.append('\n').append(database.name()).append(": ").append(problem));
        }
        return all.databases().isEmpty() ? "There are no databases. 'lazuli database create NAME' makes one."
                : table + (problems.isEmpty() ? "" : "\n" + Console.plain(problems.toString()));
    }

    static String of(Database database, Optional<ArchiveApi.Archive> archive) {
        Table facts = new Table("Database", database.name()).row("Project", database.project()).row("State", database.state())
                .row("Engine", engine(database)).row("Id", database.id())
                .row("Created", Instant.ofEpochMilli(database.createdAtMillis()).truncatedTo(ChronoUnit.SECONDS))
                .row("Failovers", database.failovers())
                .row("URL", database.address().forPeople().url(database.name(), database.user(), ""))
                .row("Read URL", database.address().forPeople().forReading().url(database.name(), database.user(), ""));
        addOptions(facts, database);
        archive.ifPresent(found -> ArchiveText.addTo(facts, found));
        Table logins = new Table("LOGIN", "ACCESS", "ROLE", "USER");
        database.logins().forEach(login -> logins.row(login.name(), login.access(), login.role(), login.user()));
        List<String> sentences = Stream.concat(database.problems().stream(), database.notes().stream()).toList();
        Table copies = new Table("NODE", "ROLE", "VOTES", "LAG", "SIZE", "CONNECTIONS", "PID", "PORT");
        database.copies().forEach(copy -> copies.row(copy.node(), copy.role(), copy.votes() ? "yes" : "no",
                copy.role().equals("primary") ? "-" : lag(copy.lagBytes()), size(copy.sizeBytes()), copy.connections(),
                copy.pid() == 0 ? "-" : copy.pid(), copy.port() == 0 ? "-" : copy.port()));
        return facts + (database.copies().isEmpty() ? "" : "\n\n" + copies)
                + (database.logins().isEmpty() ? "" : "\n\n" + logins)
                + (sentences.isEmpty() ? "" : "\n\n" + Console.plain(String.join("\n", sentences)));
    }

    /** It names the nodes only if their servers differ. */
    private static String engine(Database database) {
        Map<String, String> nodesByEngine = database.copies().stream().filter(copy -> !copy.version().isEmpty()).collect(
                Collectors.groupingBy(copy -> "PostgreSQL " + copy.version() + (copy.sandboxed() ? "" : " without a sandbox"),
                        TreeMap::new, Collectors.mapping(DatabaseApi.Copy::node, Collectors.joining(", "))));
        return nodesByEngine.isEmpty() ? "PostgreSQL " + database.majorVersion() : nodesByEngine.entrySet().stream()
                .map(same -> same.getKey() + (nodesByEngine.size() == 1 ? "" : " on " + same.getValue()))
                .collect(Collectors.joining("; "));
    }

    private static void addOptions(Table facts, Database database) {
        if (!database.locale().isEmpty()) {
            facts.row("Locale", database.locale());
        }
        if (!database.extensions().isEmpty()) {
            facts.row("Extensions", String.join(", ", database.extensions()));
        }
        if (!database.settings().isEmpty() || database.restarting()) {
            facts.row("Settings", settings(database) + (database.restarting() ? " (its servers restart)" : ""));
        }
        if (database.scratch()) {
            facts.row("Scratch", "its owner can create more databases");
        }
    }

    static String settings(Database database) {
        return database.settings().isEmpty() ? "the defaults"
                : database.settings().entrySet().stream().map(Object::toString).sorted().collect(Collectors.joining(" "));
    }

    static String of(DatabaseApi.Login told) {
        DatabaseApi.Login login = told.forPeople();
        return new Table("User", login.user()).row("Password", login.password()).row("URL", login.url())
                .row("JDBC URL", login.jdbcUrl()).row("Read URL", login.readUrl()).toString();
    }

    private static String lag(long bytes) {
        return bytes < 0 ? "-" : ByteCount.of((double) bytes);
    }

    private static String size(long bytes) {
        return bytes == 0 ? "-" : ByteCount.of((double) bytes);
    }
}
