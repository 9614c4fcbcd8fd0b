package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** This machine's {@code pg_dump} or {@code pg_restore}, with its major version. */
public record PostgresProgram(Path file, int version) {

    /** The program while it runs. */
    public record Run(PostgresProgram program, Process process, CompletableFuture<String> errors) {

        /** Waits for its end. Empty after a success. */
        public Optional<String> failure() {
            int status = process.onExit().join().exitValue();
            return status == 0 ? Optional.empty() : Optional.of(
                    errors.join().isEmpty() ? program.file() + " has ended with " + status : errors.join());
        }
    }

    private static final int MAX_ERROR_BYTES = 2_000;
    private static final int VERSION_TIMEOUT_SECONDS = 20;
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d{1,3})");
    /** Of Debian, Red Hat and Homebrew, which keep several versions side by side. */
    private static final List<String> HOMES = List.of("/usr/lib/postgresql", "/usr", "/opt/homebrew/opt", "/usr/local/opt");
    private static final Pattern HOME = Pattern.compile("\\d+|pgsql-.*|postgresql.*|libpq.*");

    /** A pg_restore reads the archives of all earlier versions. */
    static PostgresProgram newest(String name, Map<String, String> environment) {
        return all(name, environment).max(Comparator.comparingInt(PostgresProgram::version)).orElseThrow(() -> new CliException(
                "this format needs " + name + ", which this machine lacks; " + howToInstall("")));
    }

    /** What the oldest sufficient pg_dump writes, the most versions can read. */
    public static PostgresProgram oldestFrom(int version, String name, Map<String, String> environment) {
        return all(name, environment).filter(program -> program.version() >= version)
                .min(Comparator.comparingInt(PostgresProgram::version)).orElseThrow(() -> new CliException("this machine has no "
                        + name + " of version " + version + " or newer; " + howToInstall("-" + version)));
    }

    static String howToInstall(String suffix) {
        return "install it, on Debian with 'sudo apt-get install postgresql-client" + suffix + "', or add it to the PATH";
    }

    public static Stream<PostgresProgram> all(String name, Map<String, String> environment) {
        Stream<File> searched = Pattern.compile(File.pathSeparator).splitAsStream(environment.getOrDefault("PATH", "/usr/bin"))
                .map(File::new).filter(File::isAbsolute);
        Stream<File> usual = HOMES.stream().flatMap(home -> Stream.ofNullable(new File(home).listFiles())).flatMap(Arrays::stream)
                .filter(home -> HOME.matcher(home.getName()).matches()).map(home -> new File(home, "bin"));
        // Debian's wrapper on the PATH chooses a version by itself, so it comes last.
        return Stream.concat(usual, searched).map(bin -> new File(bin, name)).filter(file -> file.isFile() && file.canExecute())
                .distinct().flatMap(file -> at(file.toPath(), environment).stream());
    }

    /** Empty if it does not tell its version. */
    private static Optional<PostgresProgram> at(Path file, Map<String, String> environment) {
        Process process = new PostgresProgram(file, 0).start(List.of("--version"), environment).process();
        process.onExit().completeOnTimeout(process, VERSION_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        Matcher version = VERSION.matcher(process.isAlive() ? "" : beginning(process.getInputStream()));
        process.destroyForcibly();
        return version.find() ? Optional.of(new PostgresProgram(file, Integer.parseInt(version.group(1)))) : Optional.empty();
    }

    /** Its messages are in English. */
    public Run start(List<String> arguments, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of(file.toString()), arguments.stream()).toList());
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().put("LC_ALL", "C");
        try {
            Process process = builder.start();
            return new Run(this, process,
                    CompletableFuture.supplyAsync(() -> beginning(process.getErrorStream()), PostgresProgram::inThread));
        } catch (IOException e) {
            throw new CliException("cannot run " + file + ": " + e.getMessage());
        }
    }

    static void inThread(Runnable work) {
        Thread.ofPlatform().name("postgres-program").daemon().start(work);
    }

    private static String beginning(InputStream output) {
        try (output) {
            String text = new String(output.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
            output.transferTo(OutputStream.nullOutputStream());
            return text.strip().replace("\n", "; ");
        } catch (IOException e) {
            return e.toString();
        }
    }
}
