package io.lazuli.cli.team;

import io.lazuli.api.network.NetworkApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.context.Contexts;
import io.lazuli.cli.terminal.CliException;
import java.util.Optional;
import picocli.CommandLine.Parameters;

/** Prints who may reach what. */
abstract class NetworkReport extends ServiceCall {

    static final String SUBJECT = "networks of projects";

    @Parameters(paramLabel = "PROJECT", arity = "0..1",
            description = "The project (default: the one that commands work in, or all that you read).")
    private String name;

    NetworkReport() {
        super(SUBJECT);
    }

    @Override
    protected final void run() {
        Optional<String> project = Optional.ofNullable(name).map(Contexts::checkedProject).or(options()::project);
        Reply<NetworkApi.Networks> shown = adminOfCloud().inProject(project).ask(NetworkApi.SHOW);
        if (project.isPresent() && shown.value().projects().isEmpty()) {
            throw new CliException("you read no project named '" + project.get() + "'; see 'lazuli project list', or "
                    + "'lazuli network --help' for the commands");
        }
        print(shown, json, NetworkText::of);
    }

    /** {@code network blue close ...} must not close something to all projects. */
    final void requireNoProject() {
        if (name != null) {
            throw new CliException("'" + name + "' cannot stand before the command; see 'lazuli network --help'");
        }
    }
}
