package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Applies a dump. Unless told otherwise, it commits once, when the dump has proved to be whole. */
public final class DumpLoad {

    private static final int MAX_BATCH_CHARS = 256 << 10;
    private static final Pattern ROW_OF_COPY = Pattern.compile("COPY .*?, line (\\d{1,18})");
    private static final Set<String> EXISTS = Set.of("42P07", "42P06", "42710", "42723");
    private static final Set<String> NO_LOCKS = Set.of("53200");

    private final Target target;
    private final Console console;
    private final boolean commitsEach;
    private final RoleMap roleMap;
    private final SearchPath path;
    private final LeftOut leftOut = new LeftOut();
    private final List<DumpStatement> inserts = new ArrayList<>();
    private long insertChars;
    private long rows;
    private boolean inBracket;

    public DumpLoad(Target target, Console console, boolean commitsEach, RoleMap roleMap) {
        this.target = target;
        this.console = console;
        this.commitsEach = commitsEach;
        this.roleMap = roleMap;
        path = new SearchPath(target);
    }

    /** @param environment its PATH is searched for pg_restore */
    public Imported run(ImportFile file, Optional<Charset> charset, Map<String, String> environment)
            throws IOException, SQLException {
        String database = target.ask("select current_database()").getFirst();
        DumpRoles roles = new DumpRoles(Set.copyOf(target.ask("select rolname from pg_roles")), roleMap);
        DumpRules rules = new DumpRules(database, target.ask(DumpLocale.OF_TARGET).getFirst(), roles);
        try (InputStream script = file.format() == ImportFile.Format.PLAIN
                ? file.open(console, "importing") : ArchiveScript.open(file, console, environment)) {
            DumpReader reader = new DumpReader(ImportText.ofScript(script, charset), target::hasStandardStrings);
            Optional<DumpStatement> next = reader.next();
            if (next.isEmpty()) {
                throw new CliException("it has no statement");
            }
            for (; next.isPresent(); next = reader.next()) {
                apply(next.get(), rules.of(next.get()), reader);
            }
            sendInserts();
        } catch (CliException e) {
            leftOut.notes().forEach(console::note);
            throw file.format() == ImportFile.Format.PLAIN || !e.getMessage().startsWith("line ") ? e
                    : new CliException("in the script of 'pg_restore --create', " + e.getMessage());
        }
        List<String> notes = leftOut.notes();
        notes.addAll(roles.notes());
        notes.addAll(RowSecurity.notes(target, database, roleMap));
        // ANALYZE runs the functions of indexes.
        path.widen();
        console.progress("committing");
        notes.addAll(target.finish(""));
        return new Imported(file.format().label(), "", rows, List.of(), notes);
    }

    private void apply(DumpStatement statement, Step step, DumpReader reader) throws IOException, SQLException {
        if (!(step instanceof Step.Insert) || insertChars + statement.text().length() > MAX_BATCH_CHARS) {
            sendInserts();
        }
        try {
            switch (step) {
                case Step.Run run -> path.execute(statement, run.sql());
                case Step.Insert() -> {
                    inserts.add(statement);
                    insertChars += statement.text().length();
                }
                case Step.Copy() -> copy(statement, reader);
                case Step.Try optional -> attempt(statement, optional);
                case Step.Omit omit -> leftOut.add(omit.topic(), statement);
                case Step.Bracket bracket -> inBracket = bracket.opens();
            }
        } catch (SQLException e) {
            throw failure(statement.line(), statement, e);
        }
        // Large objects are open only until the end of their transaction.
        if (commitsEach && !inBracket) {
            target.commit();
        }
    }

    private void attempt(DumpStatement statement, Step.Try step) throws SQLException {
        try {
            target.attempt(step.sql());
        } catch (SQLException e) {
            if (!Target.failsWith(e, step.states())) {
                throw e;
            }
            leftOut.add(step.topic(), statement);
        }
    }

    /** One without rows is not sent. A dump has such for the tables of extensions, which only a superuser may fill. */
    private void copy(DumpStatement statement, DumpReader reader) throws IOException {
        long firstLine = reader.beginData();
        if (reader.endsData()) {
            return;
        }
        try {
            rows += path.widened(() -> target.copy(statement.text(), reader::data));
        } catch (SQLException e) {
            Matcher row = ROW_OF_COPY.matcher(Target.explain(e));
            throw failure(row.find() ? firstLine + Long.parseLong(row.group(1)) - 1 : statement.line(), statement, e);
        }
    }

    /** Many go in one message. If that fails, they go one by one, which tells the line. */
    private void sendInserts() throws IOException {
        if (inserts.isEmpty()) {
            return;
        }
        DumpStatement suspect = inserts.getFirst();
        try {
            try {
                String batch = inserts.stream().map(DumpStatement::text).collect(Collectors.joining(";"));
                rows += path.widened(() -> target.attempt(batch));
            } catch (SQLException e) {
                if (Target.isLost(e) || Target.failsWith(e, Set.of("57014"))) {
                    throw e;
                }
                for (DumpStatement insert : inserts) {
                    suspect = insert;
                    target.execute(insert.text());
                }
                suspect = inserts.getFirst();
                throw e;
            }
        } catch (SQLException e) {
            throw failure(suspect.line(), suspect, e);
        }
        inserts.clear();
        insertChars = 0;
    }

    private static CliException failure(long line, DumpStatement statement, SQLException cause) {
        return new CliException("line " + line + " (" + statement.shown() + "): " + Target.explain(cause)
                + (Target.failsWith(cause, EXISTS) ? "; import into a new database" : "")
                + (Target.failsWith(cause, NO_LOCKS) ? "; a dump of thousands of tables needs --no-transaction" : ""));
    }
}
