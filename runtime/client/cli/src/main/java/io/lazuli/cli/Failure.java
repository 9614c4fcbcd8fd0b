package io.lazuli.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.exec.ExecCommand;
import io.lazuli.cli.help.CommandSuggestions;
import io.lazuli.cli.help.StandardOptions;
import io.lazuli.cli.job.RunCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.config.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Tells why a command failed. It writes to standard error, with {@code --json} too: standard output has only results. */
final class Failure {

    /** With these, Heroku and Fly name an application. */
    private static final Set<String> APP_OPTIONS = Set.of("-a", "--app");

    private final Console console;
    private final boolean json;

    Failure(Console console, String... arguments) {
        this.console = console;
        this.json = List.of(arguments).stream().takeWhile(word -> !word.equals("--")).anyMatch(StandardOptions.JSON::equals);
    }

    int misunderstood(ParameterException e) {
        Optional<String> suggestion = e instanceof UnmatchedArgumentException unmatched
                ? CommandSuggestions.of(unmatched) : Optional.empty();
        misunderstood(suggestion.orElseGet(() -> cause(e)));
        if (!json && suggestion.isEmpty()) {
            if (e instanceof UnmatchedArgumentException && e.getCommandLine().getCommand() instanceof RunCommand) {
                console.note("Write -- before the arguments of the job.");
            } else if (e instanceof UnmatchedArgumentException && e.getCommandLine().getCommand() instanceof ExecCommand) {
                console.note("Write -- before the command.");
            }
            console.note("'" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help' shows what is possible.");
        }
        return CommandLine.ExitCode.USAGE;
    }

    int misunderstood(String cause) {
        tell("InvalidCommandLine", cause, cause);
        return CommandLine.ExitCode.USAGE;
    }

    /** A failure that nobody expected is thrown again, so that its stack trace is printed. */
    int failed(Exception e) throws Exception {
        if (e instanceof CliException) {
            tell("CommandFailed", e.getMessage(), e.getMessage());
        } else if (e instanceof AdminException refused) {
            tell(refused.code(), refused.getMessage(), refused.getMessage() + " (" + refused.code() + ")");
        } else if (json) {
            tell("InternalError", e.toString(), e.toString());
        } else {
            throw e;
        }
        return CommandLine.ExitCode.SOFTWARE;
    }

    private void tell(String code, String message, String forPeople) {
        ObjectNode printed = JsonNodeFactory.instance.objectNode();
        printed.putObject("error").put("code", code).put("message", withoutSignature(message));
        console.note(json ? printed.toString() : "lazuli: " + withoutSignature(forPeople));
    }

    /** A message may repeat an argument that is a link. */
    private static String withoutSignature(String text) {
        return text == null ? null : text.replaceAll("([?&]sig=)[^&\\s']+", "$1");
    }

    private static String cause(ParameterException e) {
        String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("the command line was not understood");
        CommandSpec command = e.getCommandLine().getCommandSpec();
        if (message.equals("Missing required subcommand")) {
            return "'" + command.qualifiedName().split(" ", 2)[1] + "' needs a command: "
                    + String.join(", ", command.subcommands().keySet());
        }
        if (!(e instanceof UnmatchedArgumentException unmatched) || unmatched.getUnmatched().isEmpty()) {
            return message;
        }
        String word = unmatched.getUnmatched().getFirst();
        if (!unmatched.isUnknownOption()) {
            return "unknown command or argument '" + word + "'" + Spelling.hint(nearestCommand(word, command));
        }
        String option = word.split("=", 2)[0];
        boolean takesName = command.positionalParameters().stream().anyMatch(named -> named.paramLabel().startsWith("NAME"));
        return message + (takesName && APP_OPTIONS.contains(option) ? "; write the name without " + option
                : Spelling.hint(nearestOption(option, command)));
    }

    private static Optional<String> nearestOption(String word, CommandSpec command) {
        return Spelling.nearest(word, command.options().stream().filter(option -> !option.hidden())
                .map(OptionSpec::longestName).toList());
    }

    private static Optional<String> nearestCommand(String word, CommandSpec command) {
        List<String> names = new ArrayList<>(command.subcommands().keySet());
        names.removeIf(name -> command.subcommands().get(name).getCommandSpec().usageMessage().hidden());
        return Spelling.nearest(word, names).or(() -> nearestOption(word, command));
    }
}
