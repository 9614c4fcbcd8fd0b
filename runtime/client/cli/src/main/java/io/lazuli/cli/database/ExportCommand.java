package io.lazuli.cli.database;

import io.lazuli.cli.importing.PostgresProgram;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs this machine's pg_dump into a private file, which gets its name when it is whole. */
@Command(name = "export", description = "Writes a dump of one moment of a database, for an owner. It needs pg_dump.")
final class ExportCommand extends OneDatabase {

    private static final int PROGRESS_MILLIS = 250;
    /** Another version may reserve a word that is a name here. */
    private static final List<String> ALWAYS =
            List.of("--no-password", "--encoding=UTF8", "--quote-all-identifiers", "--lock-wait-timeout=5min");

    record Exported(String file, String format, long sizeBytes) {}

    @Parameters(index = "1", paramLabel = "FILE",
            description = "A name with .sql or .sql.gz gets a script, any other the custom format.")
    private Path file;

    @Option(names = "--force", description = "Replace the file if it exists.")
    private boolean force;

    @Override
    public Integer call() throws InterruptedException {
        String lower = file.toString().toLowerCase(Locale.ROOT);
        String format = lower.endsWith(".sql") || lower.endsWith(".sql.gz") ? "plain" : "custom";
        List<String> arguments = new ArrayList<>(ALWAYS);
        arguments.add("--format=" + format);
        if (lower.endsWith(".sql.gz")) {
            arguments.add("--compress=6");
        }
        requireFree();
        int version = new DatabaseClient(this).show(name()).value().majorVersion();
        PostgresProgram program = PostgresProgram.oldestFrom(version, "pg_dump", options().environment());
        Exported exported;
        try {
            write(program, arguments);
            exported = new Exported(file.toString(), format, Files.size(file));
        } catch (IOException e) {
            throw new CliException("cannot write " + file + ": " + e);
        }
        if (json()) {
            printJson(exported);
        } else {
            String size = ByteCount.of(exported.sizeBytes());
            console().print(Console.plain("Exported " + name() + " to " + file + ", " + size + "."));
        }
        return 0;
    }

    private void requireFree() {
        if (file.toString().equals("-") || Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new CliException(file + " is no ordinary file; give the name of one");
        }
        if (!force && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new CliException(file + " exists; --force replaces it");
        }
        if (!Files.isDirectory(file.toAbsolutePath().getParent())) {
            throw new CliException("the directory of " + file + " does not exist");
        }
    }

    private void write(PostgresProgram program, List<String> arguments) throws IOException, InterruptedException {
        // Only its owner can read a temporary file.
        Path partial = Files.createTempFile(file.toAbsolutePath().getParent(), ".lazuli-export", ".part");
        partial.toFile().deleteOnExit();
        arguments.add("--file=" + partial);
        try (SqlAccess access = SqlAccess.open(this, name(), false)) {
            await(program.start(arguments, access.environment(options().environment())), partial);
            requireFree();
            DurableFiles.moveInto(partial, file);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Without --enable-row-security, pg_dump fails where a policy would hide rows. */
    private void await(PostgresProgram.Run run, Path partial) throws InterruptedException {
        EndHook hook = new EndHook(run.process()::destroy);
        try {
            while (!run.process().waitFor(PROGRESS_MILLIS, TimeUnit.MILLISECONDS)) {
                console().progress("exporting: " + ByteCount.of(partial.toFile().length()));
            }
        } finally {
            hook.remove();
            if (run.process().isAlive()) {
                run.process().destroy();
            }
        }
        run.failure().ifPresent(failure -> {
            throw new CliException("nothing was exported: " + explain(failure));
        });
        if (!run.errors().join().isEmpty()) {
            console().note(run.errors().join());
        }
    }

    private String explain(String failure) {
        String backup = ", or use 'lazuli backup', which reads all rows";
        if (failure.contains("row-level security")) {
            return failure.replaceFirst("(?s).*?policy for table (\".*?\")(;.*|$)", "the table $1") + " forces row-level "
                    + "security, which would hide rows; lift that with ALTER TABLE ... NO FORCE ROW LEVEL SECURITY" + backup;
        }
        return !failure.contains("permission denied for") ? failure : failure + "; if another login has made that, let it GRANT"
                + " SELECT on it to \"" + name() + "_owner\"" + backup;
    }
}
