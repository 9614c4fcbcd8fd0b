package io.lazuli.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.help.CommandCatalog;
import io.lazuli.cli.help.CommandCatalog.Entry;
import io.lazuli.cli.help.CommandSuggestions;
import io.lazuli.cli.help.HelpText;
import io.lazuli.cli.help.OptionHeadings;
import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** The help of every command, its examples and those of the manual, and the manual's table of commands. */
class HelpTest {

    private static final Path MANUAL = Path.of("../../docs");
    private static final int MAX_GROUPS = 9;
    private static final int MAX_OPTIONS_OF_A_HEADING = 12;
    private static final CommandSpec ROOT = parser("completion").getCommandSpec();
    private static final List<Entry> ENTRIES = CommandCatalog.GROUPS.stream().flatMap(group -> group.entries().stream()).toList();

    @TempDir
    private Path home;

    private record Run(int status, String out, String err) {}

    @Test
    void lazuliAloneShowsSixCommands() {
        Run run = lazuli("");

        assertEquals(new Run(0, run.out(), ""), run);
        assertEquals(List.of("demo", "up", "deploy", "apps", "logs", "down"), run.out().lines()
                .filter(line -> line.startsWith("  lazuli ")).map(line -> line.split(" +", -1)[2]).toList());
    }

    @Test
    void theOverviewHasEachCommandOnOneLineOfOneGroup() {
        List<String> names = ENTRIES.stream().map(Entry::name).toList();
        List<String> lines = lazuli("--help").out().lines().map(line -> line.replaceAll(" +", " ")).toList();

        assertEquals(subcommands(ROOT).map(CommandSpec::name).sorted().toList(), names.stream().sorted().toList());
        ENTRIES.forEach(entry -> assertTrue(lines.contains(" " + entry.name() + " " + entry.summary()), entry.name()));
        assertTrue(CommandCatalog.GROUPS.size() <= MAX_GROUPS);
        assertEquals(List.of("up", "deploy", "demo"), names.subList(0, 3));
        assertEquals(List.of("build", "prepare", "java-home", "node"), names.subList(names.size() - 4, names.size()));
        assertEquals(lazuli("--help"), lazuli("help"));
    }

    @Test
    void everyCommandAnswersBothWaysOfAskingAndNamesItsOwnOptions() {
        allCommands(ROOT).forEach(command -> {
            Run help = lazuli(path(command) + " --help");

            assertEquals(new Run(0, help.out(), ""), help, path(command));
            assertEquals(help, lazuli("help " + path(command)));
            assertTrue(help.out().startsWith("Usage: " + command.qualifiedName() + " "), help.out());
            assertFalse(help.out().contains("  --endpoint "), "the options of all commands stand once, in the overview");
            ownOptions(command).forEach(option -> assertTrue(option.description().length > 0
                    && help.out().replace("--[no-]", "--").contains(option.longestName()), path(command) + " " + option));
            help.out().lines().filter(line -> !line.matches("  (sudo )?lazuli .*"))
                    .forEach(line -> assertTrue(line.length() <= HelpText.MAX_COLUMNS, line));
        });
    }

    @Test
    void longListsOfOptionsHaveHeadings() {
        List<String> named = new ArrayList<>();
        for (CommandSpec command : allCommands(ROOT).toList()) {
            OptionHeadings.group(path(command), ownOptions(command)).forEach((title, options) -> {
                assertTrue(options.size() <= MAX_OPTIONS_OF_A_HEADING, path(command) + ": " + title);
                options.forEach(option -> named.add(title + " " + option.longestName()));
            });
        }
        OptionHeadings.ALL.forEach(heading -> heading.optionNames()
                .forEach(option -> assertTrue(named.contains(heading.title() + " " + option), "no command has " + option)));
    }

    @Test
    void everyCommandHasAPageAndAnExampleThatParses() {
        for (Entry entry : ENTRIES) {
            String help = lazuli("help " + entry.name()).out();
            List<List<String>> calls = entry.examples().stream().flatMap(example -> LauncherCalls.of(example).stream()).toList();

            assertTrue(Files.exists(MANUAL.resolve(entry.page())), entry.page());
            assertTrue(calls.stream().anyMatch(words -> words.getFirst().equals(entry.name())), entry.name());
            assertEquals(entry.examples().size(), calls.size());
            assertEquals(List.of(), calls.stream().flatMap(words -> mistake(words).stream()).toList());
            entry.examples().forEach(example -> assertTrue(help.contains("\n  " + example + "\n"), help));
        }
    }

    @Test
    void everyCommandInABlockOfTheManualParses() throws IOException {
        Pattern block = Pattern.compile("(?ms)^ *```(sh|console|)\\n(.*?)^ *```|^ *```.*?^ *```");
        List<String> mistakes = new ArrayList<>();
        int calls = 0;
        try (Stream<Path> files = Files.walk(MANUAL)) {
            Stream<Path> pages = files.filter(file -> file.toString().endsWith(".md"));
            for (Path page : Stream.concat(pages, Stream.of(MANUAL.resolve("../../README.md"))).toList()) {
                // A block with prompts also has output, which may name a command in a sentence.
                List<List<String>> found = block.matcher(Files.readString(page)).results().filter(code -> code.group(2) != null)
                        .flatMap(code -> code.group(2).replace("\\\n", " ").lines().map(String::strip)
                                .filter(line -> line.startsWith("$ ") || !code.group(2).strip().startsWith("$ ")))
                        .flatMap(line -> LauncherCalls.of(line).stream()).toList();
                found.forEach(words -> mistake(words).ifPresent(text -> mistakes.add(page.getFileName() + ": " + text)));
                calls += found.size();
            }
        }
        assertEquals("", String.join("\n", mistakes));
        assertTrue(calls > ENTRIES.size(), "only " + calls + " commands were found");
    }

    @Test
    void theTableOfCommandsInTheManualIsCurrent() throws IOException {
        Path file = MANUAL.resolve("reference/command-line.md");
        String page = Files.readString(file);
        String table = CommandCatalog.GROUPS.stream().map(group -> "### " + group.title()
                + "\n\n| Command | Use it to | Subcommands |\n|---|---|---|\n"
                + group.entries().stream().map(HelpTest::tableRow).collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
        String current = page.substring(0, page.indexOf("<!-- commands -->")) + "<!-- commands -->\n" + table
                + page.substring(page.indexOf("<!-- /commands -->"));
        if (System.getProperty("lazuli.golden", "").equals("write")) {
            Files.writeString(file, current);
        }
        assertTrue(current.equals(Files.readString(file)), "command-line.md is stale; run this test with -Dlazuli.golden=write");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            list                        | lazuli apps
            list --help                 | lazuli apps
            help env                    | lazuli config NAME
            apps list                   | lazuli apps
            env shop                    | lazuli config NAME
            unset shop A                | lazuli set NAME --unset KEY
            domains                     | lazuli set NAME web.routes=HOST,...
            domains:add shop a.org      | lazuli set NAME web.routes=HOST,...
            rebuild shop                | lazuli deploy FOLDER --build
            config:set A=1 -a shop      | lazuli set NAME KEY=VALUE
            config set A=1              | lazuli set NAME KEY=VALUE
            --project a ps:scale web=2  | lazuli scale NAME ROLE=N
            PS:Scale web=2              | lazuli scale NAME ROLE=N
            jobs run shop/report        | lazuli run NAME/ROLE
            volume create data          | lazuli deploy FOLDER --volume PATH
            volume ls                   | lazuli volume list
            volumes:list                | lazuli volume list
            queue send orders one       | lazuli queue put
            secret delete a             | lazuli secret rm
            workflow hub rm a           | lazuli workflow hub delete
            node list                   | lazuli status
            machine list                | lazuli status
            machine remove a            | lazuli help node
            maintenance:off shop        | lazuli maintenance NAME off
            secrets unset a             | lazuli secret rm NAME
            token delete a              | lazuli token revoke
            """)
    void theCommandOfAnotherToolNamesOursAndDoesNothing(String typed, String ours) throws IOException {
        assertEquals(new Run(2, "", "lazuli: there is no such command; use '" + ours + "'\n"), lazuli(typed));
        try (Stream<Path> written = Files.list(home)) {
            assertEquals(List.of(), written.toList());
        }
    }

    @Test
    void aWordThatMayMeanAPartDoesNotLeadToDeletingTheWhole() {
        for (String typed : List.of("database unset shop work_mem", "project unset shop", "user revoke ada")) {
            assertTrue(lazuli(typed).err().startsWith("lazuli: unknown command or argument "), typed);
        }
    }

    @Test
    void helpRunsNoCommandAndTellsItsErrorsAsJson() {
        assertEquals(lazuli("exec --help"), lazuli("help -- exec shop -- ls"));
        assertEquals(lazuli("nope --json"), lazuli("help nope --json"));
    }

    @Test
    void everySuggestionIsReachedAndParses() {
        CommandSuggestions.COMMANDS.forEach((foreign, ours) -> {
            assertEquals(Optional.empty(), mistake(LauncherCalls.of(ours.replace("=N", "=1").replace("PORT", "1")).getFirst()));
            for (String typed : foreign.split(", ", -1)) {
                assertTrue(lazuli(typed.replace("*", "x")).err().contains("'" + ours + "'"), typed);
            }
        });
    }

    @Test
    void aMistakeOfAnotherKindKeepsItsMessage() {
        assertTrue(lazuli("delpoy").err().contains("did you mean 'deploy'?"));
        assertTrue(lazuli("volume restroe --help").err().contains("did you mean 'restore'?"));
        assertTrue(lazuli("config list --revael").err().contains("did you mean '--reveal'?"));
        assertTrue(lazuli("logs -a shop").err().contains("'-a'; write the name without -a"));
        assertTrue(lazuli("queue").err().startsWith("lazuli: 'queue' needs a command: list, create, "));
        assertTrue(lazuli("node").err().startsWith("lazuli: 'node' needs --config FILE, or a command: invite, "));
    }

    private static String tableRow(Entry entry) {
        return "| [`%s`](../%s) | %s | %s |\n".formatted(entry.name(), entry.page(), entry.summary(),
                subcommands(ROOT.subcommands().get(entry.name()).getCommandSpec()).map(command -> "`" + command.name() + "`")
                        .collect(Collectors.joining(", ")));
    }

    private static Stream<CommandSpec> subcommands(CommandSpec parent) {
        return parent.subcommands().values().stream().distinct().map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden());
    }

    private static Stream<CommandSpec> allCommands(CommandSpec parent) {
        return subcommands(parent).flatMap(command -> Stream.concat(Stream.of(command), allCommands(command)));
    }

    private static List<OptionSpec> ownOptions(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.inherited() && !option.usageHelp() && !option.versionHelp())
                .toList();
    }

    private static String path(CommandSpec command) {
        return command.qualifiedName().substring("lazuli ".length());
    }

    private static CommandLine parser(String... words) {
        return new Main(CliServices.ALL, null, Map.of()).commandLine(words);
    }

    /** Parses a command without running it. */
    private static Optional<String> mistake(List<String> words) {
        String[] arguments = words.toArray(String[]::new);
        try {
            parser(arguments).parseArgs(arguments);
            return Optional.empty();
        } catch (ParameterException e) {
            return Optional.of(String.join(" ", words) + ": " + e.getMessage());
        }
    }

    private Run lazuli(String words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false, 80);
        int status = Main.run(console, Map.of("HOME", home.toString(), "LAZULI_DATA", home.resolve("cloud").toString()),
                words.isEmpty() ? new String[0] : words.split(" ", -1));
        return new Run(status, out.toString(UTF_8), err.toString(UTF_8));
    }
}
