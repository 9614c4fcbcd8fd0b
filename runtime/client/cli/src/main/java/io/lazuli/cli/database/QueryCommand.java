package io.lazuli.cli.database;

import io.lazuli.api.Empty;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.postgresql.core.BaseConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs SQL without psql. */
@Command(name = "query", description = {
    "Runs SQL on a database, for an owner, and prints the rows.",
    "Each statement commits by itself, unless it is between BEGIN and COMMIT. The first error ends the command."})
final class QueryCommand extends CloudCommand {

    private static final int MAX_SQL_MIB = 8;
    private static final String STANDARD_INPUT = "-";

    @Parameters(index = "0", paramLabel = "NAME", description = "The database. Before SQL, it may be left out if there is one.")
    private String first;

    @Parameters(index = "1", arity = "0..1", paramLabel = "SQL", description = "The statements (default: standard input).")
    private String second;

    @Option(names = "--csv", description = "Print CSV. A text that a spreadsheet would run gets an apostrophe.")
    private boolean csv;

    @Option(names = "--exact", description = "With --csv, add no apostrophes.")
    private boolean exact;

    @Option(names = "--json", description = "Print a JSON array for each statement that returns rows.")
    private boolean json;

    @Option(names = "--standby", description = "Read from a standby.")
    private boolean standby;

    private CommandSpec command;

    /** SQL may begin with a comment, which looks like an option. */
    @Spec
    void acceptComments(CommandSpec spec) {
        command = spec;
        command.parser().unmatchedOptionsArePositionalParams(true);
    }

    @Override
    public Integer call() {
        if (csv ? json : exact) {
            throw new ParameterException(command.commandLine(), csv ? "give either --csv or --json" : "--exact needs --csv");
        }
        for (String given : Arrays.asList(first, second)) {
            if (given != null && given.matches("--?\\w\\S*")) {
                throw new UnmatchedArgumentException(command.commandLine(), List.of(given));
            }
        }
        boolean named = second != null || first.matches("\\w[\\w-]*");
        String name = named ? DatabaseClient.checked(first) : onlyDatabase();
        String sql = named ? second : first;
        if (sql == null && Keyboard.find().isPresent()) {
            throw new ParameterException(command.commandLine(), "the SQL is missing; give it after the name, or in a pipe");
        }
        try {
            List<SqlStatement> statements = SqlScript.split(sql == null || sql.equals(STANDARD_INPUT) ? input() : sql);
            RowFormat format = json ? new JsonRows() : csv ? new CsvRows(exact, console()) : new TableRows();
            try (SqlAccess access = SqlAccess.open(this, name, standby); Connection connection = access.connect()) {
                new SqlSession(connection.unwrap(BaseConnection.class), format, console()).run(statements);
            }
            return 0;
        } catch (IOException | SQLException e) {
            throw new CliException("the query has failed: " + e.getMessage());
        }
    }

    private String onlyDatabase() {
        List<DatabaseApi.Database> all = new DatabaseClient(this).ask(DatabaseApi.LIST, Empty.INSTANCE).value().databases();
        if (all.size() != 1) {
            throw new CliException("there are " + all.size() + " databases; name one before the SQL");
        }
        return all.getFirst().name();
    }

    private static String input() throws IOException {
        byte[] bytes = System.in.readNBytes((MAX_SQL_MIB << 20) + 1);
        if (bytes.length > MAX_SQL_MIB << 20) {
            throw new CliException("the SQL has more than " + MAX_SQL_MIB + " MiB; give it to 'lazuli database shell'");
        }
        if (InputText.decode(bytes, TextEncoding.of(bytes)).isEmpty()) {
            throw new CliException("standard input is not text in UTF-8 or UTF-16");
        }
        return TextEncoding.decode(bytes);
    }
}
