package io.lazuli.cli.help;

import io.lazuli.cli.help.CommandCatalog.Entry;
import io.lazuli.cli.help.CommandCatalog.Group;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The help of the command line. Picocli's own has no groups of commands, and breaks lines inside of file names and addresses. */
public final class HelpText {

    public static final int MAX_COLUMNS = 80;
    /** The text of a longer term begins on the next line. */
    private static final int MAX_TERM_COLUMNS = 24;
    private static final int COMMAND_COLUMNS = 14;
    private static final List<String> FIRST_COMMANDS = List.of("demo", "up", "deploy", "apps", "logs", "down");
    /** The last parameter of these commands stands after {@code --}. */
    private static final Set<String> COMMANDS_WITH_DASHES = Set.of("deploy", "diff", "exec", "database shell");

    private record Row(String term, String text) {}

    private final List<String> lines = new ArrayList<>();

    private HelpText() {}

    /** What {@code lazuli} alone prints. */
    public static String firstSteps() {
        HelpText help = new HelpText();
        help.lines.add("Lazuli is a cloud that you run on your own machines.");
        help.section("Begin with", FIRST_COMMANDS.stream().map(name -> CommandCatalog.find(name).orElseThrow())
                .map(entry -> new Row(entry.examples().getFirst(), entry.summary())).toList());
        help.lines.addAll(List.of("", "'lazuli new' writes a Java project that takes messages from a queue.",
                "A cloud of several machines begins with 'lazuli init'.",
                "'lazuli --help' lists all commands, and 'lazuli help COMMAND' explains one."));
        return help.withManual("README.md");
    }

    /** @param commands the classes of all commands. Those that the catalog lacks are listed last, with their description */
    public static String overview(CommandSpec root, List<Class<?>> commands) {
        HelpText help = new HelpText();
        help.lines.add("Usage: lazuli COMMAND [OPTIONS]");
        help.lines.add(root.usageMessage().description()[0]);
        for (Group group : CommandCatalog.GROUPS) {
            help.section(group.title(), COMMAND_COLUMNS,
                    group.entries().stream().map(entry -> new Row(entry.name(), entry.summary())).toList());
        }
        commands.stream().map(type -> type.getAnnotation(Command.class))
                .filter(command -> !command.hidden() && CommandCatalog.find(command.name()).isEmpty())
                .forEach(command -> help.row(new Row(command.name(), command.description()[0]), COMMAND_COLUMNS));
        help.section("Options of all commands", Stream.concat(
                root.options().stream().filter(option -> option.scopeType() == CommandLine.ScopeType.INHERIT).map(HelpText::row),
                Stream.of(new Row(StandardOptions.JSON,
                                "Print errors as JSON, and also the result if the command's help says so."),
                        new Row("-h, --help", "Show the options and examples of a command."))).toList());
        help.lines.addAll(List.of("", "'lazuli help COMMAND' explains a command. 'lazuli --version' prints the version."));
        return help.withManual("README.md");
    }

    /** The help of a command or a subcommand. */
    public static String of(CommandSpec command) {
        HelpText help = new HelpText();
        String name = command.qualifiedName();
        Optional<Entry> entry = CommandCatalog.find(name.split(" ", -1)[1]);
        help.wrap("Usage: ", "         ", synopsis(command));
        help.wrap("", "", description(command));
        List<String> examples = entry.stream().flatMap(found -> found.examples().stream())
                .filter(example -> command.parent().parent() == null || (example + " ").contains(name + " ")).toList();
        help.section("Examples", 0, examples.stream().map(example -> new Row(example, "")).toList());
        help.section("Commands", command.subcommands().values().stream().distinct().map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.usageMessage().hidden())
                .map(subcommand -> new Row(subcommand.name(), description(subcommand).split("(?<=\\.) ", 2)[0])).toList());
        help.section("Arguments", command.positionalParameters().stream().filter(parameter -> !parameter.hidden())
                .map(parameter -> new Row(parameter.paramLabel(), description(parameter))).toList());
        List<OptionSpec> own = command.options().stream()
                .filter(option -> !option.hidden() && !option.inherited() && !option.usageHelp() && !option.versionHelp())
                .toList();
        OptionHeadings.group(pathOf(command), own)
                .forEach((heading, options) -> help.section(heading, options.stream().map(HelpText::row).toList()));
        help.lines.addAll(List.of("", "'lazuli --help' has the options of all commands, such as --project."));
        return help.withManual(entry.map(Entry::page).orElse("README.md"));
    }

    private static String pathOf(CommandSpec command) {
        return command.qualifiedName().substring(command.root().name().length() + 1);
    }

    private static String synopsis(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
        List<PositionalParamSpec> parameters = command.positionalParameters().stream().filter(found -> !found.hidden()).toList();
        for (PositionalParamSpec parameter : parameters) {
            String label = (COMMANDS_WITH_DASHES.contains(pathOf(command)) && parameter.equals(parameters.getLast()) ? "-- " : "")
                    + parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
            words.add(parameter.arity().min() == 0 ? "[" + label + "]" : label);
        }
        command.options().stream().filter(option -> option.required() && option.group() == null).map(HelpText::term)
                .forEach(words::add);
        words.add(words.getLast().contains("-- ") ? words.size() - 1 : words.size(), "[OPTIONS]");
        if (!command.subcommands().isEmpty()) {
            words.add(parameters.isEmpty() ? 1 : words.size(), parameters.isEmpty() ? "COMMAND" : "| COMMAND");
        }
        return String.join(" ", words);
    }

    private static Row row(OptionSpec option) {
        return new Row(term(option), description(option));
    }

    private static String term(OptionSpec option) {
        String names = String.join(", ", option.names());
        String value = option.paramLabel() + (option.arity().max() > 1 ? "..." : "")
                + (option.splitRegex().isEmpty() ? "" : option.splitRegex() + "...");
        return (option.negatable() ? names.replaceFirst("--(no-)?", "--[no-]") : names)
                + (option.arity().max() == 0 || option.typeInfo().isBoolean() ? ""
                        : option.arity().min() == 0 ? " [" + value + "]" : " " + value);
    }

    private static String description(CommandSpec command) {
        return String.join(" ", command.usageMessage().description()).formatted();
    }

    private static String description(ArgSpec argument) {
        return String.join(" ", argument.description());
    }

    private void section(String heading, List<Row> rows) {
        section(heading, rows.stream().mapToInt(row -> row.term().length()).filter(length -> length <= MAX_TERM_COLUMNS)
                .max().orElse(MAX_TERM_COLUMNS), rows);
    }

    private void section(String heading, int termColumns, List<Row> rows) {
        if (!rows.isEmpty()) {
            lines.addAll(List.of("", heading + ":"));
            rows.forEach(row -> row(row, termColumns));
        }
    }

    private void row(Row row, int termColumns) {
        String indent = " ".repeat(termColumns + 4);
        String start = "  " + row.term();
        if (row.term().length() > termColumns) {
            lines.add(start);
            start = "";
        }
        wrap(start + indent.substring(start.length()), indent, row.text());
    }

    /** Breaks lines only at spaces. */
    private void wrap(String firstIndent, String indent, String text) {
        StringBuilder line = new StringBuilder(firstIndent);
        String separator = "";
        for (String word : text.strip().split("\\s+", -1)) {
            if (!separator.isEmpty() && line.length() + 1 + word.length() > MAX_COLUMNS) {
                lines.add(line.toString());
                line = new StringBuilder(indent);
                separator = "";
            }
            line.append(separator).append(word);
            separator = " ";
        }
        if (!line.toString().isBlank()) {
            lines.add(line.toString().stripTrailing());
        }
    }

    private String withManual(String page) {
        return String.join("\n", lines) + "\nManual: " + Path.of(System.getProperty("lazuli.home", ""), "runtime/docs", page);
    }
}
