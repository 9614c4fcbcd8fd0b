package io.lazuli.systemtest.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.project.ProjectKind;
import io.lazuli.cli.project.ProjectWriter;
import io.lazuli.systemtest.manual.Transcript.Command;
import io.lazuli.systemtest.manual.Transcript.Step;
import io.lazuli.systemtest.manual.Transcript.WriteFile;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the tutorial and the example of the README as a reader does. The cloud and the commands of {@code lazuli} run in this
 * JVM, and all other commands in a shell. So {@code up} and {@code down} are the start and the end of a {@link TestCloud}, which
 * has ports of its own.
 */
@Needs(Prerequisite.CURL)
class TutorialIT {

    private static final Path PAGE = Path.of("../../runtime/docs/start/tutorial.md");
    private static final Path README = Path.of("../../README.md");
    private static final Path DISTRIBUTION = Path.of("../../runtime/node/target/lazuli").toAbsolutePath().normalize();
    private static final String LAZULI = "lazuli ";
    private static final String SHOWN_GATEWAY_PORT = ":10088";
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\((lazuli [^)]*)\\)");

    private static TestCloud cloud;

    @RegisterExtension
    private final AfterTestExecutionCallback keepLogsOfFailures =
            test -> test.getExecutionException().ifPresent(failure -> cloud.keepLogs());
    @TempDir
    private Path folder;
    @TempDir
    private Path outputs;
    private final Map<String, String> variables = new HashMap<>(Map.of(
            "DIST", DISTRIBUTION.toString(),
            "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
            "PATH", Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH")));

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1);
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @Test
    void everyCommandSucceedsAndPrintsWhatThePageShows() throws IOException {
        String port = ":" + URI.create(cloud.gatewayEndpoint("node-1")).getPort();
        List<Step> steps = Transcript.of(Files.readString(PAGE).replace(SHOWN_GATEWAY_PORT, port));
        assertEquals(new Command("lazuli up", List.of()), steps.getFirst());
        assertEquals(new Command("lazuli down", List.of()), steps.getLast());
        for (Step step : steps.subList(1, steps.size() - 1)) {
            switch (step) {
                case WriteFile file -> Files.writeString(folder.resolve(file.path()), file.content());
                case Command command -> follow(command);
            }
        }
    }

    /** The compiler stands in for Maven. It gets the class as the README shows it, with the imports of the new project. */
    @Test
    void theActorOfTheReadmeIsPartOfANewProjectAndHandlesItsMessage() throws IOException {
        String readme = Files.readString(README);
        List<Command> commands = Transcript.of(readme).stream().map(Command.class::cast)
                .dropWhile(command -> !command.line().startsWith("lazuli new ")).toList();
        assertEquals(List.of("lazuli new tally --kind actor", "mvn -f tally package"),
                commands.stream().limit(2).map(Command::line).toList());
        Path project = folder.resolve("tally");
        new ProjectWriter(DISTRIBUTION, Path.of(System.getProperty("java.home"))).write(project, ProjectKind.ACTOR);

        replaceByExcerpt(project.resolve("src/main/java/example/tally/Counter.java"), Transcript.block(readme, "java"));
        replaceByExcerpt(project.resolve("src/main/resources/META-INF/lazuli/service.conf"), Transcript.block(readme, "hocon"));
        run("cd tally && javac -proc:none -cp \"$DIST/lib/*\" -d target/classes src/main/java/example/tally/Counter.java"
                + " && jar --create --file target/tally.jar -C target/classes . -C src/main/resources META-INF");

        commands.subList(2, commands.size()).forEach(this::follow);
    }

    /** The file must have all lines of the excerpt, in their order. It keeps its package and imports. */
    private static void replaceByExcerpt(Path file, String excerpt) throws IOException {
        List<String> lines = Files.readAllLines(file);
        List<String> rest = lines;
        for (String line : excerpt.lines().filter(shown -> !shown.isBlank()).toList()) {
            assertTrue(rest.contains(line), "the template of " + file.getFileName() + " lacks the README's line: " + line);
            rest = rest.subList(rest.indexOf(line) + 1, rest.size());
        }
        Stream<String> header = lines.stream().filter(line -> line.matches("(package|import) .*"));
        Files.write(file, Stream.concat(header, excerpt.lines()).toList());
    }

    private void follow(Command command) {
        AtomicReference<String> printed = new AtomicReference<>();
        // A role logs a moment after the command that gave it its work.
        if (command.line().startsWith("lazuli logs ")) {
            Await.until(() -> command + " holds; it printed:\n" + printed.get(), Await.PATIENCE, () -> {
                printed.set(run(command.line()));
                return command.isShownIn(printed.get());
            });
        } else {
            printed.set(run(command.line()));
            assertTrue(command.isShownIn(printed.get()), command + " printed:\n" + printed.get());
        }
        System.out.println("$ " + command.line() + "\n" + printed.get());
    }

    /** Returns the standard output of a command, which must succeed. */
    private String run(String line) {
        String substituted = SUBSTITUTION.matcher(line).replaceAll(inner -> {
            String name = "OUTPUT_" + inner.start();
            variables.put(name, run(inner.group(1)).strip());
            return "\\${" + name + "}";
        });
        Output output = substituted.startsWith(LAZULI) ? cloud.run(arguments(substituted)) : shell(substituted);
        assertEquals(0, output.status(), line + "\n" + output.text() + output.error());
        return output.text();
    }

    /** The shell splits them. Files get their whole path, because this JVM works in another directory. */
    private String[] arguments(String line) {
        return Arrays.stream(shell("printf '%s\\n' " + line.substring(LAZULI.length())).text().split("\n"))
                .map(word -> word.startsWith("./") || Files.isRegularFile(folder.resolve(word))
                        ? folder.resolve(word).normalize().toString() : word)
                .toArray(String[]::new);
    }

    private Output shell(String line) {
        Path text = outputs.resolve("out");
        Path error = outputs.resolve("err");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line).directory(folder.toFile())
                .redirectOutput(text.toFile()).redirectError(error.toFile());
        // No proxy or other setting of the machine applies.
        builder.environment().clear();
        builder.environment().putAll(variables);
        try {
            Process process = builder.start();
            try {
                process.onExit().orTimeout(Await.PATIENCE.toMillis(), TimeUnit.MILLISECONDS).join();
                return new Output(process.exitValue(), Files.readString(text), Files.readString(error));
            } finally {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
