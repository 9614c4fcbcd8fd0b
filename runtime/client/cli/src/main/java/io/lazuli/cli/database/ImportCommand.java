package io.lazuli.cli.database;

import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.importing.CsvLoad;
import io.lazuli.cli.importing.CsvOptions;
import io.lazuli.cli.importing.DumpLoad;
import io.lazuli.cli.importing.ImportFile;
import io.lazuli.cli.importing.Imported;
import io.lazuli.cli.importing.RoleMap;
import io.lazuli.cli.importing.Target;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipException;
import org.postgresql.core.BaseConnection;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** It destroys because a dump may drop what it replaces. */
@Destroys
@Command(name = "import", description = {
    "Applies a dump of pg_dump, or makes a new table of a CSV file, for an owner.",
    "It imports all or nothing, and runs no commands for psql or a shell."})
final class ImportCommand extends OneDatabase {

    @Parameters(index = "1", paramLabel = "FILE", description = "A dump in any format, or a CSV file. It may be gzipped.")
    private Path file;

    @Option(names = "--encoding", paramLabel = "CHARSET", description = "The character set, such as windows-1250.")
    private Optional<Charset> charset = Optional.empty();

    @Option(names = "--no-transaction", description = "Commit each statement of a dump. A failure then leaves a part.")
    private boolean commitsEach;

    @Option(names = "--role", paramLabel = "DUMPED=LOGIN",
            description = "Give the grants and policies of a dump's role to a login of this database. Repeatable.")
    private List<String> roles = new ArrayList<>();

    @ArgGroup(exclusive = false, heading = "For a CSV file:%n")
    private CsvOptions csv;

    private Optional<Target> target = Optional.empty();

    @Override
    public Integer call() {
        Imported imported;
        try {
            imported = load();
        } catch (IOException | SQLException | CliException | OutOfMemoryError e) {
            throw new CliException((target.filter(Target::hasCommitted).isPresent() ? name() + " may have got data of "
                    : "nothing was imported from ") + file + ": " + explain(e));
        }
        if (json()) {
            printJson(imported);
            return 0;
        }
        imported.notes().forEach(console()::note);
        console().print(Console.plain("Imported " + imported.rows() + (imported.rows() == 1 ? " row" : " rows") + " into "
                + (imported.table().isEmpty() ? name() + "." : "the new table " + imported.table() + ":")));
        imported.columns().forEach(column -> console().print("  " + column.name() + " " + column.type()));
        return 0;
    }

    private Imported load() throws IOException, SQLException {
        ImportFile source = ImportFile.of(file);
        boolean isCsv = source.format() == ImportFile.Format.CSV;
        if (isCsv ? commitsEach || !roles.isEmpty() : csv != null) {
            throw new CliException(isCsv ? "it is no dump, so it takes no " + (commitsEach ? "--no-transaction" : "--role")
                    : "it is a dump, so it takes none of the options for CSV");
        }
        RoleMap map = roles.isEmpty() ? RoleMap.NONE : RoleMap.parse(roles, name(),
                Objects.requireNonNullElse(new DatabaseClient(this).show(name()).value().logins(), List.of()));
        try (SqlAccess access = SqlAccess.open(this, name(), false); Connection connection = access.connect()) {
            BaseConnection session = connection.unwrap(BaseConnection.class);
            EndHook hook = new EndHook(() -> SqlSession.cancel(session, console()));
            try {
                target = Optional.of(new Target(session));
                return isCsv ? new CsvLoad(target.get(), console(), csv == null ? new CsvOptions() : csv).run(source, charset)
                        : new DumpLoad(target.get(), console(), commitsEach, map).run(source, charset, options().environment());
            } finally {
                hook.remove();
            }
        }
    }

    private static String explain(Throwable failure) {
        return switch (failure) {
            case SQLException refusal -> Target.explain(refusal);
            case EOFException cut -> "the file is cut off";
            case ZipException damage -> "the file is damaged: " + damage.getMessage();
            case AccessDeniedException denied -> "you may not read " + denied.getFile();
            case OutOfMemoryError full -> "a statement or its result is too large for the memory";
            default -> failure.getMessage();
        };
    }
}
