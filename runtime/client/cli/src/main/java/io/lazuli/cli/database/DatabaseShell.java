package io.lazuli.cli.database;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs psql on the terminal of this process. */
@Command(name = "shell", description = "Runs psql on a database, for an owner, and ends with its exit status.")
final class DatabaseShell extends CloudCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The database.")
    private String name;

    @Parameters(index = "1..*", paramLabel = "ARGUMENT",
            description = "For psql, such as -f schema.sql. Write -- before those that this command knows too.")
    private List<String> arguments = List.of();

    @Option(names = "--standby", description = "Read from a standby.")
    private boolean standby;

    @Spec
    void passUnknownOptions(CommandSpec command) {
        command.parser().unmatchedOptionsArePositionalParams(true);
    }

    @Override
    public Integer call() throws InterruptedException, ReflectiveOperationException {
        if (!arguments.isEmpty() && !arguments.getFirst().startsWith("-")) {
            throw new CliException("psql would take that argument for a database; give SQL with -c, and a file with -f");
        }
        ProcessBuilder psql = new ProcessBuilder(Stream.concat(Stream.of(program()), arguments.stream()).toList()).inheritIO();
        try (SqlAccess access = SqlAccess.open(this, name, standby)) {
            psql.environment().clear();
            psql.environment().putAll(access.environment(options().environment()));
            return await(psql.start());
        } catch (IOException e) {
            throw new CliException("cannot run psql: " + e.getMessage());
        }
    }

    private String program() {
        return Pattern.compile(File.pathSeparator).splitAsStream(options().environment().getOrDefault("PATH", "/usr/bin"))
                .map(folder -> new File(folder, "psql")).filter(file -> file.isFile() && file.canExecute()).map(File::getPath)
                .findFirst().orElseThrow(() -> new CliException("psql is not on the PATH; install it, on Debian with "
                        + "'sudo apt-get install postgresql-client', or use 'lazuli database query'"));
    }

    /** Ctrl-C reaches both processes, and only psql must act on it. The compiler warns of a direct use of the JDK's signals. */
    private static int await(Process psql) throws InterruptedException, ReflectiveOperationException {
        Class<?> signals = Class.forName("sun.misc.Signal");
        Class<?> handlers = Class.forName("sun.misc.SignalHandler");
        Method handle = signals.getMethod("handle", signals, handlers);
        Object interrupt = signals.getConstructor(String.class).newInstance("INT");
        Object former = handle.invoke(null, interrupt, handlers.getField("SIG_IGN").get(null));
        EndHook hook = new EndHook(psql::destroy);
        try {
            return psql.waitFor();
        } finally {
            hook.remove();
            handle.invoke(null, interrupt, former);
        }
    }
}
