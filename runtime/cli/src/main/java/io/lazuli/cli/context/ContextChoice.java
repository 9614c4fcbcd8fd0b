package io.lazuli.cli.context;

import io.lazuli.cli.context.Contexts.Context;
import io.lazuli.cli.terminal.CliException;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/**
 * The context that a command works on.
 *
 * @param named whether the command line names it; otherwise it is the current one, which its user may have forgotten
 */
public record ContextChoice(String name, Context context, boolean named) {

    /** These destroy or stop something, or deploy without being asked again. A current context is not enough for them. */
    private static final Set<String> DESTRUCTIVE_COMMANDS =
            Set.of("rm", "delete", "remove", "replace", "roll-key", "restore", "stop", "dev");
    private static final Set<String> DESTRUCTIVE_OPTIONS = Set.of("--delete", "--clear", "--discard", "--replace");

    /** The named context, or else the current one. Empty for the cloud of this machine. */
    public static Optional<ContextChoice> of(Optional<String> named, ContextFile file) {
        if (named.filter(Contexts.LOCAL::equals).isPresent()) {
            return Optional.empty();
        }
        Contexts contexts = file.read();
        String name = named.orElse(contexts.current());
        return contexts.find(name).map(context -> new ContextChoice(name, context, named.isPresent()));
    }

    /** Throws a {@link CliException} if the command must name its cloud and does not. */
    public void permit(ParseResult line) {
        ParseResult command = line;
        while (command.hasSubcommand()) {
            command = command.subcommand();
        }
        boolean destructive = DESTRUCTIVE_COMMANDS.contains(command.commandSpec().name())
                || DESTRUCTIVE_OPTIONS.stream().anyMatch(command::hasMatchedOption)
                || (command.commandSpec().name().equals("lifecycle") && command.hasMatchedOption("--set"));
        if (destructive && !named) {
            throw new CliException("nothing was done: the current context is " + this + ", and this command must name its cloud; "
                    + "add '--context " + name + "', or '--context " + Contexts.LOCAL + "' for the cloud of this machine");
        }
    }

    /** For a command that needs the directory of a cloud. */
    public CliException refusalOfLocalCommand() {
        return new CliException("nothing was done: this command works on the cloud of this machine, but the context is " + this
                + "; name that cloud with '--context " + Contexts.LOCAL + "' or --data");
    }

    @Override
    public String toString() {
        return name + " (" + context + ")";
    }
}
