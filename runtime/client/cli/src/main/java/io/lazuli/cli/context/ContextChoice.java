package io.lazuli.cli.context;

import io.lazuli.cli.context.Contexts.Context;
import io.lazuli.cli.terminal.CliException;
import java.util.Optional;

/**
 * The context that a command works on.
 *
 * @param named whether the command line names it; otherwise it is the current one, which its user may have forgotten
 */
public record ContextChoice(String name, Context context, boolean named) {

    /** The named context, or else the current one. Empty for the cloud of this machine. */
    public static Optional<ContextChoice> of(Optional<String> named, ContextFile file) {
        if (named.filter(Contexts.LOCAL::equals).isPresent()) {
            return Optional.empty();
        }
        Contexts contexts = file.read();
        String name = named.orElse(contexts.current());
        return contexts.find(name).map(context -> new ContextChoice(name, context, named.isPresent()));
    }

    /** For a command that destroys. Throws a {@link CliException} if this is merely the current context. */
    public void requireNamed() {
        if (!named) {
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
