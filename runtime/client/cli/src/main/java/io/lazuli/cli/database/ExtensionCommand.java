package io.lazuli.cli.database;

import io.lazuli.api.Empty;
import io.lazuli.api.Name;
import io.lazuli.api.database.OptionApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.Table;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli database extension}. */
@Command(name = "extension", mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND",
        description = "Keeps the cloud's list of the extensions that owners can create beside those that PostgreSQL trusts.",
        subcommands = {ExtensionCommand.ListExtensions.class, ExtensionCommand.Add.class, ExtensionCommand.Remove.class})
final class ExtensionCommand {

    /** Their functions reach beyond the database by design. */
    private static final String REACHING_OUT = "dblink|.*_fdw|postgis_raster|adminpack|http|pg_net|pg_cron|pl.*u";

    private abstract static class OfList extends CloudCommand {

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        final Integer report(Reply<OptionApi.Extensions> list) {
            print(list, json, all -> {
                Table table = new Table("EXTENSION", "NOT INSTALLED ON");
                all.extensions().forEach(
                        each -> table.row(each.name(), each.missingOn().isEmpty() ? "-" : String.join(",", each.missingOn())));
                return all.extensions().isEmpty() ? "The list is empty." : table.toString();
            });
            return 0;
        }
    }

    private abstract static class OfExtension extends OfList {

        @Parameters(paramLabel = "EXTENSION", description = "As CREATE EXTENSION names it, such as postgis.")
        private String extension;

        final OptionApi.OfExtension request() {
            return new OptionApi.OfExtension(DatabaseClient.checked(Name.EXTENSION, extension.toLowerCase(Locale.ROOT)));
        }
    }

    @Command(name = "list", description = "Lists them, with the nodes that lack them.")
    static final class ListExtensions extends OfList {

        @Override
        public Integer call() {
            return report(new DatabaseClient(this).repeat(OptionApi.EXTENSIONS, Empty.INSTANCE));
        }
    }

    @Command(name = "add", description = "Lets the owner of each database create this one. Its script then runs as superuser.")
    static final class Add extends OfExtension {

        @Override
        public Integer call() {
            Reply<OptionApi.Extensions> list = new DatabaseClient(this).repeat(OptionApi.ALLOW_EXTENSION, request());
            String name = request().extension();
            console().note("lazuli: warning: the script of " + name + " runs as superuser among the objects of a database's"
                    + " owner. Unless it is written for that, an owner can become superuser, and run programs in the server's"
                    + " sandbox, or as the server's user where the node has none."
                    + (name.matches(REACHING_OUT) ? " This extension can also reach files or other servers by design." : ""));
            return report(list);
        }
    }

    @Command(name = "remove", description = "Takes one off the list. Databases that have it keep it, and are restored with it.")
    static final class Remove extends OfExtension {

        @Override
        public Integer call() {
            return report(new DatabaseClient(this).repeat(OptionApi.FORBID_EXTENSION, request()));
        }
    }
}
