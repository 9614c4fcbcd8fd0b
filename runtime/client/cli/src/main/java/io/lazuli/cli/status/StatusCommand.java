package io.lazuli.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.PublicAddresses;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.ScalingApi.Scaling;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.storage.PartitionApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CliService.StatusColumn;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.deployment.BlobsText;
import io.lazuli.cli.deployment.ScalingText;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Cores;
import io.lazuli.cli.terminal.Table;
import io.lazuli.cli.traffic.TrafficText;
import io.lazuli.kernel.ports.PortTable;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The cloud's own view, completed by what the data directory knows: nodes that are down, and process ids. */
@Command(name = "status", description = "Shows the cloud's nodes and the replicas of its data.")
public final class StatusCommand extends CloudCommand {

    private static final int MAX_TROUBLES_SHOWN = 10;
    private static final int MAX_RULES_SHOWN = 20;
    private static final Duration TROUBLES_TIMEOUT = Duration.ofSeconds(5);

    private record ScaledRole(String deployment, String role, int instances, int ready, Scaling scaling) {}

    private record DirectedTraffic(String deployment, boolean maintenance, int stagedPercent) {}

    private record BlobRole(String deployment, String role, Deployment.Blobs blobs) {}

    @Option(names = "--partitions", description = "Show the ranges of tables instead, with size, load and node.")
    private boolean partitions;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "With --partitions: only those of this storage account.")
    private String account;

    @Option(names = "--chunks", description = "Show the data of blobs on each node instead: held, missing, damaged and mended.")
    private boolean chunks;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** All questions share its connection. Null until the first one. */
    private AdminClient cloud;

    @Override
    public Integer call() {
        if (account != null && !partitions) {
            throw new CliException("--account needs --partitions: the rest of the status is the same for all accounts");
        }
        if (partitions) {
            return showPartitions();
        }
        if (chunks) {
            return showChunks();
        }
        List<LocalNode> local = options().endpoints().isEmpty() ? directory().nodes() : List.of();
        if (local.isEmpty() && options().endpoints().isEmpty() && options().installed().isEmpty()) {
            throw new CliException("there is no cloud in " + directory().root() + "; start one with 'lazuli up'");
        }
        Reply<StatusApi.Status> status = LocalStatus.complete(askCloud(!local.isEmpty()), local);
        Optional<Reply<TroubleApi.Troubles>> answer = askForTroubles(status.value());
        Optional<Reply<TroubleApi.Troubles>> troubles = answer.filter(told -> !told.value().troubles().isEmpty());
        // A cloud that cannot tell its troubles is too ill or too old to tell of scale rules.
        List<Deployment> deployments = answer.isPresent() ? askForDeployments() : List.of();
        List<String> isolation = answer.isPresent() ? askForIsolation() : List.of();
        if (json) {
            addUnlessEmpty(status, "isolationWarnings", isolation);
            troubles.ifPresent(told -> ((ObjectNode) status.json()).set("troubles", told.json().get("troubles")));
            addUnlessEmpty(status, "traffic", directedTraffic(deployments));
            addUnlessEmpty(status, "scaledRoles", scaledRoles(deployments));
            addUnlessEmpty(status, "blobRoles", deployments.stream().flatMap(deployment -> deployment.roles().stream()
                    .filter(role -> role.blobs() != null).map(role -> new BlobRole(deployment.name(), role.name(), role.blobs())))
                    .toList());
            printJson(status);
        } else {
            printForPeople(status.value());
            if (status.value().placement() != null) {
                console().print("\n" + PlacementText.summary(status.value().placement()));
            }
            printPublicAddresses(status.value().publicAddresses());
            printRoom(status.value().nodes().stream().filter(node -> node.room() != null).toList());
            printSentences(deployments.stream().flatMap(one -> ScalingText.of(one).stream()).toList(), "roles have a scale rule");
            printSentences(deployments.stream().flatMap(one -> BlobsText.of(one).stream()).toList(), "roles take blobs");
            printSentences(deployments.stream().flatMap(one -> TrafficText.of(one).stream()).toList(),
                    "are in maintenance or have a staged share");
            troubles.map(Reply::value).ifPresent(this::printTroubles);
            if (!isolation.isEmpty()) {
                console().print("");
                isolation.forEach(warning -> console().print(Console.plain("Warning: " + warning)));
            }
        }
        return 0;
    }

    /** Empty if the cloud does not tell. The status is needed most when the cloud is ill, so it never fails for them. */
    private Optional<Reply<TroubleApi.Troubles>> askForTroubles(StatusApi.Status status) {
        if (status.groups().isEmpty() || status.groups().stream().anyMatch(group -> group.leader() == null)) {
            return Optional.empty();
        }
        try {
            return Optional.of(cloud.impatient(TROUBLES_TIMEOUT).ask(TroubleApi.LIST, new TroubleApi.ListTroubles(null)));
        } catch (AdminException | CliException untold) {
            // A node of an earlier release has no such route.
            if (!(untold instanceof AdminException answer && answer.status() == HttpURLConnection.HTTP_NOT_FOUND)) {
                console().note("Failing jobs and queues are not shown: " + untold.getMessage());
            }
            return Optional.empty();
        }
    }

    private List<String> askForIsolation() {
        try {
            return cloud.inProject(Optional.empty()).impatient(TROUBLES_TIMEOUT).call(IsolationApi.GAPS).warnings();
        } catch (AdminException | CliException untold) {
            if (!(untold instanceof AdminException answer && answer.status() == HttpURLConnection.HTTP_NOT_FOUND)) {
                console().note("Whether teams are kept apart is not shown: " + untold.getMessage());
            }
            return List.of();
        }
    }

    private static void addUnlessEmpty(Reply<StatusApi.Status> status, String name, List<?> values) {
        if (!values.isEmpty()) {
            ((ObjectNode) status.json()).set(name, ApiJson.read(ApiJson.write(values), JsonNode.class));
        }
    }

    private List<Deployment> askForDeployments() {
        try {
            return cloud.impatient(TROUBLES_TIMEOUT).call(DeploymentApi.LIST).deployments();
        } catch (AdminException | CliException untold) {
            console().note("Roles with a scale rule are not shown: " + untold.getMessage());
            return List.of();
        }
    }

    private static List<DirectedTraffic> directedTraffic(List<Deployment> deployments) {
        return deployments.stream().map(one -> new DirectedTraffic(one.name(), Boolean.TRUE.equals(one.maintenance()),
                        Objects.requireNonNullElse(one.stagedPercent(), 0)))
                .filter(traffic -> traffic.maintenance() || traffic.stagedPercent() > 0).toList();
    }

    private static List<ScaledRole> scaledRoles(List<Deployment> deployments) {
        return deployments.stream().flatMap(deployment -> deployment.roles().stream().filter(role -> role.scaling() != null)
                .map(role -> new ScaledRole(deployment.name(), role.name(), role.instances(), role.ready(), role.scaling())))
                .toList();
    }

    private void printSentences(List<String> sentences, String what) {
        if (sentences.isEmpty()) {
            return;
        }
        console().print("");
        sentences.stream().limit(MAX_RULES_SHOWN).forEach(console()::print);
        if (sentences.size() > MAX_RULES_SHOWN) {
            console().print(sentences.size() - MAX_RULES_SHOWN + " more " + what + "; --json lists them.");
        }
    }

    private void printTroubles(TroubleApi.Troubles told) {
        console().print("");
        for (TroubleApi.Trouble trouble : told.troubles().stream().limit(MAX_TROUBLES_SHOWN).toList()) {
            String cause = trouble.cause().isEmpty() ? "" : ": " + trouble.cause().replaceAll("\\R", " ");
            boolean warning = options().services().stream().anyMatch(service -> service.isStatusWarning(trouble));
            String label = warning ? "Warning: " : TroubleApi.Kind.STRANDED.isOf(trouble) ? "Note: " : "Trouble: ";
            console().print(Console.plain(label + trouble.problem() + cause + "\n  What to do: " + trouble.remedy()));
        }
        int more = told.more() + Math.max(0, told.troubles().size() - MAX_TROUBLES_SHOWN);
        if (more > 0) {
            console().print("There are " + more + " more; --json and the console list them.");
        }
    }

    private int showPartitions() {
        List<Reply<PartitionApi.KeyRange>> ranges = PartitionTable.ranges(admin()).stream()
                .filter(range -> account == null || range.value().account().equals(account)).toList();
        if (json) {
            printJson(Map.of("ranges", ranges));
        } else {
            console().print(PartitionTable.of(Reply.values(ranges)));
        }
        return 0;
    }

    private int showChunks() {
        print(admin().ask(PartitionApi.CHUNKS), json, ChunkTable::of);
        return 0;
    }

    /** @param mayBeDown whether it is an answer, and no error, that no node answers */
    private Optional<Reply<StatusApi.Status>> askCloud(boolean mayBeDown) {
        try {
            cloud = admin();
            return Optional.of(cloud.ask(StatusApi.STATUS));
        } catch (CliException | AdminException e) {
            boolean refused = e instanceof AdminException answer && answer.isDenial();
            if (mayBeDown && !(refused && (options().givenToken().isPresent() || usesLogin()))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Table nodeTable(List<StatusApi.Node> nodes) {
        List<StatusColumn> columns = new ArrayList<>(List.of(new StatusColumn("BLOBS", PortTable.BLOB),
                new StatusColumn("QUEUES", PortTable.QUEUE), new StatusColumn("TABLES", PortTable.TABLE),
                new StatusColumn("ADMIN API", PortTable.ADMIN), new StatusColumn("CLUSTER", PortTable.CLUSTER)));
        // The columns of services come last, because scripts count the others. Nodes of earlier releases lack their ports.
        options().services().stream().flatMap(service -> service.statusColumns().stream()).forEach(column -> {
            boolean served = nodes.stream().anyMatch(node -> node.endpoints().containsKey(column.port().name()));
            columns.add(served ? column : new StatusColumn("", column.port()));
        });
        List<String> titles = new ArrayList<>(List.of("NODE", "PID", "STATE", "ROLES"));
        columns.forEach(column -> titles.add(column.title()));
        Table table = new Table(titles.toArray(String[]::new));
        for (StatusApi.Node node : nodes) {
            String pid = node.pid() == 0 ? "-" : Long.toString(node.pid());
            table.row(Stream.concat(Stream.of(node.id(), pid, node.state(), String.join(",", node.roles())),
                    columns.stream().map(column -> node.endpoints().get(column.port().name()))).toArray());
        }
        return table;
    }

    private void printForPeople(StatusApi.Status status) {
        console().print(nodeTable(status.nodes()).toString());
        Optional.ofNullable(status.virtualIp()).ifPresent(virtual -> console().print("The virtual address " + virtual.address()
                + " is held by " + (virtual.holders().isEmpty() ? "no node" : String.join(" and ", virtual.holders())) + "."));
        for (StatusApi.Node node : status.nodes()) {
            node.warnings().forEach(warning -> console().print("Warning: " + withNode(warning, node.id())));
        }
        status.problems().forEach(problem -> console().print("Problem: " + problem));
        boolean production = "production".equals(status.mode());
        if (production && !status.problems().isEmpty() && status.nodes().stream().anyMatch(node -> node.state().equals("down"))) {
            console().print("To start a node of 'init' or 'join', run 'sudo systemctl start lazuli' on its machine."
                    + " It shows as down for some more seconds.");
        }
        if (status.groups().isEmpty()) {
            return;
        }
        if (production && status.problems().isEmpty()) {
            RedundancyText.of(status).ifPresent(console()::print);
        }
        Table groups = new Table("GROUP", "LEADER", "TERM", "APPLIED", "REPLICAS (entries behind)");
        for (StatusApi.Group group : status.groups()) {
            List<String> replicas = new ArrayList<>();
            for (StatusApi.Replica replica : group.replicas()) {
                long lag = replica.lagEntries();
                String name = nameOf(replica, status);
                replicas.add(name + (!replica.alive() ? status.linksOrNone().hears(name) ? " (not reached)" : " (gone)"
                        : lag < 0 ? " (?)" : " (" + lag + ")"));
            }
            groups.row(
                    group.group(),
                    Objects.toString(group.leader(), status.linksOrNone().ledGroups().contains(group.group()) ? "?" : "-"),
                    group.term(),
                    group.appliedIndex(), String.join(", ", replicas));
        }
        console().print("");
        console().print(groups.toString());
    }

    /** The store names only the replicas of members. */
    private static String nameOf(StatusApi.Replica replica, StatusApi.Status status) {
        return !replica.node().isEmpty() ? replica.node() : status.nodes().stream()
                .filter(node -> replica.address().equals(node.endpoints().get("raft")))
                .map(StatusApi.Node::id).findFirst().orElse(replica.address());
    }

    /** A path does not tell the node, because all machines may have the same. */
    private static String withNode(String warning, String node) {
        return warning.startsWith("the disk ") && warning.contains(" /") && !warning.contains(node)
                ? "on " + node + ", " + warning : warning;
    }

    private void printPublicAddresses(PublicAddresses addresses) {
        if (!addresses.urls().isEmpty()) {
            Table table = new Table("SERVICE", "PUBLIC ADDRESS");
            addresses.urls().forEach((service, url) -> table.row(service, url.replace(PublicAddresses.ACCOUNT, "ACCOUNT")));
            console().print("\n" + table);
        }
    }

    private void printRoom(List<StatusApi.Node> nodes) {
        if (nodes.isEmpty()) {
            return;
        }
        Table table = new Table("ROLES ON", "CORES USED", "OFFERED", "MEMORY USED", "OFFERED");
        for (StatusApi.Node node : nodes) {
            StatusApi.Room room = node.room();
            table.row(node.id(), Cores.of(room.usedCpuMillicores()), Cores.of(room.cpuMillicores()),
                    ByteCount.of(room.usedMemoryBytes()), ByteCount.of(room.memoryBytes()));
        }
        console().print("");
        console().print(table.toString());
    }
}
