package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.HubApi;
import io.lazuli.api.workflow.OfHub;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.cli.terminal.Table;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "hub", synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages the hubs that keep workflows.",
        subcommands = {
            HubCommand.Create.class, HubCommand.ListHubs.class, HubCommand.ListWorkers.class, HubCommand.Resume.class,
            HubCommand.Delete.class
        })
final class HubCommand {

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

    @Command(name = "create", description = "Creates a hub. If it exists, the settings that are given change.")
    static final class Create extends Named {

        @Destroys
        @Option(names = "--retention", paramLabel = "TIME",
                description = "For how long finished workflows are kept, such as 7d; 0 for the cloud's setting.")
        private String retention;

        @Option(names = "--step-timeout", paramLabel = "TIME",
                description = "A step fails so long after an SDK's worker first got it; 0 for never, which is the default.")
        private String stepTimeout;

        @Option(names = "--max-item-mib", paramLabel = "N",
                description = "The largest item that SDKs' workers get: 4 to 64 MiB, or 0 for the default of each SDK.")
        private Integer maxItemMib;

        @Override
        void run() {
            Long seconds = retention == null ? null : DurationText.of("--retention", retention).toSeconds();
            OfHub hub = hub();
            Long timeoutSeconds = stepTimeout == null ? null : DurationText.of("--step-timeout", stepTimeout).toSeconds();
            Reply<HubApi.Created> reply = cloud().ask(HubApi.CREATE,
                    new HubApi.CreateHub(hub.account(), hub.hub(), seconds, timeoutSeconds, maxItemMib));
            if ((timeoutSeconds != null && timeoutSeconds > 0 && reply.value().stepTimeoutSeconds() == null)
                    || (maxItemMib != null && maxItemMib > 0 && reply.value().maxItemMib() == null)) {
                throw new CliException("the node that has answered knows only the retention of a hub; upgrade all nodes first");
            }
            tell(reply, made -> (made.created() ? "Created the hub " + made.name() : "The hub " + made.name() + " exists")
                    + ". It keeps finished workflows for " + DurationText.format(made.retentionSeconds()) + "."
                    + (made.stepTimeoutSeconds() == null ? ""
                            : " Steps of SDKs time out after " + DurationText.format(made.stepTimeoutSeconds()) + ".")
                    + (made.maxItemMib() == null ? "" : " Workers of SDKs get items of up to " + made.maxItemMib() + " MiB."));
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
            boolean configured =
                    Reply.values(hubs).stream().anyMatch(hub -> hub.stepTimeoutSeconds() != null || hub.maxItemMib() != null);
            Table table = new Table("HUB", "STATE", "WORKERS", "RETENTION", "WORKFLOWS", configured ? "FOR SDKS" : "",
                    Reply.values(hubs).stream().anyMatch(hub -> hub.entities() != null) ? "DURABLE ENTITIES" : "");
            Reply.values(hubs).forEach(hub -> table.row(hub.name(), hub.paused() ? "paused" : "active",
                    Objects.toString(hub.workers(), "?"), DurationText.format(hub.retentionSeconds()), counts(hub),
                    settings(hub), hub.entities() == null ? "" : entities(hub.entities())));
            console().print(table.toString());
            Reply.values(hubs).forEach(
                    hub -> hub.unserved().forEach(name -> console().print(Console.plain(warning(hub.name(), name)))));
        }

        private static String entities(HubApi.EntityCounts counts) {
            return counts.count() + " with state" + (counts.locked() == 0 ? "" : ", " + counts.locked() + " locked")
                    + (counts.waitingOperations() == 0 ? "" : ", " + DurableEntityText.operations(counts.waitingOperations()));
        }

        private static String settings(HubApi.Hub hub) {
            return Stream.of(
                    hub.stepTimeoutSeconds() == null ? null : "step timeout " + DurationText.format(hub.stepTimeoutSeconds()),
                    hub.maxItemMib() == null ? null : "items up to " + hub.maxItemMib() + " MiB")
                    .filter(Objects::nonNull).collect(Collectors.joining(", "));
        }

        private static String counts(HubApi.Hub hub) {
            return hub.counts().isEmpty() ? "none" : hub.counts().entrySet().stream()
                    .map(count -> count.getValue() + " " + count.getKey().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(", "));
        }

        private static String warning(String hub, HubApi.Unserved name) {
            String cause = switch (name.cause()) {
                case "held" -> "no worker has code that can go on with";
                case "large" -> "no worker can take the large histories of";
                default -> "no worker serves";
            };
            return "Warning: in " + hub + ", " + cause + " the " + name.kind() + " "
                    + WorkflowText.named("'" + name.name() + "'", name.version()) + "; waiting: " + name.waiting()
                    + (name.sinceMillis() == 0 ? "" : ", since " + WorkflowText.time(name.sinceMillis()))
                    + (name.cause().equals("large") ? "; 'lazuli workflow hub create --max-item-mib' allows more" : "");
        }
    }

    @Command(name = "workers", description = "Lists the workers that are connected to a hub, with what they do now.")
    static final class ListWorkers extends Named {

        @Override
        void run() {
            print(cloud().ask(HubApi.WORKERS, hub()), json, listed -> {
                Table table = new Table("WORKER", "STATE", "SINCE", "EPISODES", "STEPS", "SERVES");
                listed.workers().forEach(worker -> table.row(WorkflowText.named(worker.label(), worker.code()), worker.state(),
                        WorkflowText.time(worker.sinceMillis()), Integer.toString(worker.episodes()),
                        Integer.toString(worker.steps()), serves(worker)));
                return table + Stream.ofNullable(listed.unservedEntities()).flatMap(List::stream)
                        .map(name -> "\n" + Console.plain(ListHubs.warning(hub().hub(), name))).collect(Collectors.joining());
            });
        }

        private static String serves(HubApi.Worker worker) {
            int more = worker.nameCount() - worker.names().size();
            return worker.nameCount() == 0 ? "all names"
                    : String.join(", ", worker.names()) + (more > 0 ? " and " + more + " more" : "");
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
    @Command(name = "delete", description = "Deletes a hub with its durable entities and its workflows, also those that run.")
    static final class Delete extends Named {

        @Option(names = {"-y", "--yes"}, description = "Do not ask before durable entities are deleted. Only a terminal asks.")
        private boolean yes;

        @Override
        void run() {
            OfHub hub = hub();
            if (!yes) {
                Keyboard.find().ifPresent(keyboard -> losses(hub).ifPresent(losses -> {
                    if (!keyboard.confirms("Delete the hub " + hub.hub() + " with " + losses + "?")) {
                        throw new CliException("nothing was done");
                    }
                }));
            }
            tell(cloud().ask(HubApi.DELETE, hub), done -> "Deleted the hub " + hub.hub() + ".");
        }

        /** Empty for a hub that has never had durable entities. A damaged one can still be deleted. */
        private Optional<String> losses(OfHub hub) {
            try {
                return Optional.ofNullable(cloud().call(HubApi.SHOW, hub).entities()).map(counts ->
                        "its workflows, scheduled signals and durable entities (" + ListHubs.entities(counts) + ")");
            } catch (AdminException e) {
                if (e.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                    throw e;
                }
                return Optional.of("all that it has, which cannot be counted now (" + Console.plain(e.getMessage()) + ")");
            }
        }
    }
}
