package io.lazuli.cli.shell;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.GlobalOptions;
import io.lazuli.cli.context.Contexts;
import io.lazuli.cli.context.Contexts.Context;
import io.lazuli.cli.context.LoginFile;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli context}. No command of it prints a token. */
@Command(name = "context", description = "Gives names to clouds elsewhere, and chooses the one that commands work on.",
        subcommands = {
            ContextCommand.ListContexts.class, ContextCommand.Add.class, ContextCommand.Use.class, ContextCommand.Remove.class})
public final class ContextCommand extends CloudCommand {

    private static final String SIGNED_IN = "signed in";

    @Override
    public Integer call() {
        console().print(table(options()));
        return 0;
    }

    private static String table(GlobalOptions options) {
        Contexts contexts = options.contextFile().read();
        Table table = new Table("", "CONTEXT", "CLOUD", "TOKEN");
        table.row(contexts.current().equals(Contexts.LOCAL) ? "*" : "", Contexts.LOCAL, options.data(),
                LoginFile.ofDirectory(options.contextFile(), options.data()).exists() ? SIGNED_IN : "-");
        new TreeMap<>(contexts.byName()).forEach((name, context) ->
                table.row(contexts.current().equals(name) ? "*" : "", name, context,
                        LoginFile.ofEndpoints(options.contextFile(), name, context.endpoints()).exists() ? SIGNED_IN
                                : context.token().isPresent() ? "stored" : "-"));
        return table.toString();
    }

    @Command(name = "list", description = "Lists the contexts. A star marks the current one.")
    static final class ListContexts extends CloudCommand {

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            if (!json) {
                console().print(table(options()));
                return 0;
            }
            Contexts contexts = options().contextFile().read();
            ObjectNode printed = JsonNodeFactory.instance.objectNode().put("current", contexts.current());
            ArrayNode all = printed.putArray("contexts");
            new TreeMap<>(contexts.byName()).forEach((name, context) -> {
                ObjectNode one = all.addObject().put("name", name).put("hasToken", context.token().isPresent());
                context.endpoints().forEach(one.putArray("endpoints")::add);
                context.project().ifPresent(project -> one.put("project", project));
            });
            printJson(printed);
            return 0;
        }
    }

    @Command(name = "add", description = {
        "Stores --endpoint, --token, --project and the place of --ca under a name, or replaces what that name stands for.",
        "'--token -' reads the token from standard input."})
    static final class Add extends CloudCommand {

        private static final int MAX_TOKEN_BYTES = 8 << 10;

        @Parameters(paramLabel = "NAME", description = "The context.")
        private String name;

        @Override
        public Integer call() {
            List<String> endpoints = options().givenEndpoints();
            if (endpoints.isEmpty()) {
                throw new CliException("a context needs at least one --endpoint, for example http://host:10080");
            }
            Optional<String> token = options().givenToken().map(given -> given.equals("-") ? standardInput() : given);
            Context context = new Context(endpoints, token, options().givenCa(), options().givenProject());
            options().contextFile().change(contexts -> contexts.with(name, context));
            console().print("Stored " + name + " in " + options().contextFile().path() + ". Use it with '--context " + name
                    + "' or 'lazuli context use " + name + "'.");
            return 0;
        }

        private static String standardInput() {
            try {
                return TextEncoding.decode(System.in.readNBytes(MAX_TOKEN_BYTES)).strip().lines().findFirst()
                        .orElseThrow(() -> new CliException("there is no token on standard input"));
            } catch (IOException e) {
                throw new CliException("cannot read standard input: " + e.getMessage());
            }
        }
    }

    @Command(name = "use", description = {
        "Makes a context the current one. 'local' is the cloud of this machine.",
        "With --project, that becomes the context's project."})
    static final class Use extends CloudCommand {

        @Parameters(paramLabel = "NAME", description = "The context.")
        private String name;

        @Override
        public Integer call() {
            Optional<String> project = options().givenProject();
            options().contextFile().change(contexts -> project.map(chosen -> contexts.withProject(name, chosen))
                    .orElse(contexts).using(name));
            console().print("The current context is " + name + project.map(chosen -> ", with the project " + chosen).orElse("")
                    + ". --data, --endpoint and $LAZULI_DATA go before it.");
            return 0;
        }
    }

    @Command(name = "rm", description = "Forgets a context with its token and its sign-in. The cloud is not changed.")
    static final class Remove extends CloudCommand {

        @Parameters(paramLabel = "NAME", description = "The context.")
        private String name;

        @Override
        public Integer call() {
            options().contextFile().change(contexts -> contexts.without(name));
            console().print("Removed " + name + ". The current context is " + options().contextFile().read().current() + ".");
            return 0;
        }
    }
}
