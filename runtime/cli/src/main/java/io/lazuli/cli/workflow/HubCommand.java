package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.HubApi;
import io.lazuli.api.workflow.OfHub;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "hub", synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages the hubs that keep workflows.",
        subcommands = {HubCommand.Create.class, HubCommand.ListHubs.class, HubCommand.Resume.class, HubCommand.Delete.class})
final class HubCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "'workflow hub' needs a command");
    }

    /** A command on the hub that its argument names. */
    private abstract static class Named extends AccountCall {

        @Parameters(arity = "0..1", paramLabel = "HUB", description = "The hub's name: 3 to 45 letters and digits.")
        private String name;

        @Option(names = "--deployment", paramLabel = "NAME", description = "The hub of this deployment, in place of HUB.")
        private String deployment;

        @Override
        final AdminClient inProjectOfHub() {
            return inProjectOf(deployment);
        }

        final OfHub hub() {
            if ((name == null) == (deployment == null) || deployment != null && givenAccount != null) {
                throw new CliException("name a hub, perhaps with --account, or give --deployment alone");
            }
            String hub = HubCall.checked(name == null ? HubApi.OF_DEPLOYMENT + deployment : name);
            return new OfHub(account(), hub);
        }
    }

    @Command(name = "create", description = "Creates a hub. If it exists, only --retention has an effect.")
    static final class Create extends Named {

        @Destroys
        @Option(names = "--retention", paramLabel = "TIME",
                description = "For how long finished workflows are kept, such as 7d; 0 for the cloud's setting.")
        private String retention;

        @Override
        void run() {
            Long seconds = retention == null ? null : DurationText.of("--retention", retention).toSeconds();
            OfHub hub = hub();
            tell(cloud().ask(HubApi.CREATE, new HubApi.CreateHub(hub.account(), hub.hub(), seconds)), made ->
                    (made.created() ? "Created the hub " + made.name() : "The hub " + made.name() + " exists")
                            + ". It keeps finished workflows for " + DurationText.format(made.retentionSeconds()) + ".");
        }
    }

    @Command(name = "list", description = "Lists hubs with their counts, their workers, and the names that no worker serves.")
    static final class ListHubs extends AccountCall {

        @Override
        void run() {
            List<Reply<HubApi.Hub>> hubs = cloud()
                    .pages(HubApi.LIST, marker -> new HubApi.ListHubs(account(), null, marker), HubApi.HubPage::nextMarker)
                    .stream()
                    .flatMap(page -> page.elements(HubApi.HubPage::hubs, "hubs").stream()).toList();
            if (json) {
                printJson(Map.of("hubs", hubs));
                return;
            }
            Table table = new Table("HUB", "STATE", "WORKERS", "RETENTION", "WORKFLOWS");
            Reply.values(hubs).forEach(hub -> table.row(hub.name(), hub.paused() ? "paused" : "active",
                    Objects.toString(hub.workers(), "?"), DurationText.format(hub.retentionSeconds()), counts(hub)));
            console().print(table.toString());
            Reply.values(hubs).forEach(hub -> hub.unserved().forEach(name -> console().print(Console.plain(warning(hub, name)))));
        }

        private static String counts(HubApi.Hub hub) {
            return hub.counts().isEmpty() ? "none" : hub.counts().entrySet().stream()
                    .map(count -> count.getValue() + " " + count.getKey().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(", "));
        }

        private static String warning(HubApi.Hub hub, HubApi.Unserved name) {
            String cause = switch (name.cause()) {
                case "held" -> "no worker has code that matches the histories of";
                case "large" -> "no worker can take the large histories of";
                default -> "no worker serves";
            };
            return "Warning: in " + hub.name() + ", " + cause + " the " + name.kind() + " "
                    + WorkflowText.named("'" + name.name() + "'", name.version()) + "; waiting: " + name.waiting()
                    + (name.sinceMillis() == 0 ? "" : ", since " + WorkflowText.time(name.sinceMillis()));
        }
    }

    @Command(name = "resume", description = "Lets a hub that a restore has paused hand out work and fire timers.")
    static final class Resume extends Named {

        @Override
        void run() {
            OfHub hub = hub();
            tell(cloud().ask(HubApi.RESUME, hub), answer -> answer.changed() ? "Resumed the hub " + hub.hub() + "."
                    : "Nothing was done: the hub " + hub.hub() + " is not paused.");
        }
    }

    @Destroys
    @Command(name = "delete", description = "Deletes a hub and every workflow in it, also those that run.")
    static final class Delete extends Named {

        @Override
        void run() {
            OfHub hub = hub();
            tell(cloud().ask(HubApi.DELETE, hub), done -> "Deleted the hub " + hub.hub() + ".");
        }
    }
}
