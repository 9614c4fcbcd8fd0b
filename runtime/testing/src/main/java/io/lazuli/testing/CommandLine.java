package io.lazuli.testing;

import io.lazuli.cli.CliServices;
import io.lazuli.cli.Main;
import io.lazuli.cli.command.CliService;
import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Runs the command line in the test's JVM. Relative paths begin at the working directory of that JVM. */
public final class CommandLine {

    private static final int COLUMNS = 80;
    /** Where commands find the samples and the project templates. The launcher sets it for its own JVMs. */
    private static final String HOME_PROPERTY = "lazuli.home";
    private static final String DISTRIBUTION = "runtime/node/target/lazuli";

    static {
        Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .map(directory -> directory.resolve(DISTRIBUTION)).filter(Files::isDirectory).findFirst()
                .ifPresent(home -> System.getProperties().putIfAbsent(HOME_PROPERTY, home.toString()));
    }

    private CommandLine() {}

    /** @param environment all variables that the command sees */
    public static Output run(Map<String, String> environment, String... arguments) {
        return run(CliServices.ALL, environment, arguments);
    }

    /** The same with other services than the shipped ones. */
    public static Output run(List<CliService> services, Map<String, String> environment, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status = Main.run(services, console(out, err), environment, arguments);
        return new Output(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** The same for a test that follows the output while the command runs. Returns the exit status. */
    public static int run(OutputStream out, OutputStream err, Map<String, String> environment, String... arguments) {
        return Main.run(console(out, err), environment, arguments);
    }

    private static Console console(OutputStream out, OutputStream err) {
        return new Console(
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8), false,
                COLUMNS);
    }
}
