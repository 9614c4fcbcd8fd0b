package io.lazuli.cli.deployment;

import io.lazuli.api.Resource;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.api.fabric.ScalingApi.Scaling;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.image.ImageText;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.Cores;
import io.lazuli.cli.terminal.Table;
import io.lazuli.cli.traffic.TrafficText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "ps", description = "Lists role instances with their state, node, restarts and last error.")
public final class PsCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "Only this deployment.")
    private String name;

    @Option(names = "--staged", description = "Those of staged versions instead.")
    private boolean staged;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        AdminClient admin = admin();
        List<Deployment> deployments = deployments(admin).toList();
        List<String> stopped = deployments.stream().filter(deployment -> Boolean.TRUE.equals(deployment.stopped()))
                .map(StartCommand::textOfStopped).toList();
        Reply<DeploymentApi.Instances> answer = admin.ask(DeploymentApi.INSTANCES, new ListInstances(name, staged ? true : null));
        if (json) {
            printJson(answer);
            return 0;
        }
        List<String> rules = staged ? List.of() : deployments.stream()
                .flatMap(deployment -> ScalingText.of(deployment, role -> !ScalingText.is(role, Scaling.STOPPED)).stream())
                .toList();
        if (!answer.value().instances().isEmpty()) {
            console().print(table(answer.value().instances(), deployments));
        } else if (stopped.isEmpty() && rules.isEmpty()) {
            options().project().filter(project -> deployments.isEmpty() && admin.mayBeInOtherProject())
                    .ifPresent(project -> DeploymentLookup.requireProject(adminOfCloud(), project));
            console().print(staged ? "Nothing is staged." : name == null
                    ? "There are no instances. 'lazuli deploy word-count' deploys a sample."
                    : name + " has no instances. 'lazuli scale " + name + " ROLE=N' starts some.");
        }
        rules.forEach(console()::print);
        if (!staged) {
            deployments.forEach(deployment -> BlobsText.of(deployment).forEach(console()::print));
        }
        if (!staged && name != null) {
            deployments.forEach(deployment -> ImageText.of(deployment).forEach(console()::print));
            deployments.forEach(deployment -> PortsText.of(deployment).forEach(console()::print));
        }
        deployments.forEach(deployment -> TrafficText.of(deployment).forEach(console()::print));
        stopped.forEach(console()::print);
        return 0;
    }

    /** Fails for an unknown name. The instances are shown even if the list of all deployments is refused. */
    private Stream<Deployment> deployments(AdminClient admin) {
        if (name != null) {
            return Stream.of(DeploymentLookup.require(admin, name).value());
        }
        try {
            return json ? Stream.empty() : admin.call(DeploymentApi.LIST).deployments().stream();
        } catch (AdminException e) {
            return Stream.empty();
        }
    }

    static String table(List<Instance> instances) {
        return table(instances, List.of());
    }

    /** It has a column for the project only if one of the deployments is not in {@code default}. */
    private static String table(List<Instance> instances, List<Deployment> deployments) {
        Map<String, String> projects = deployments.stream().filter(deployment -> deployment.project() != null)
                .collect(Collectors.toMap(Deployment::name, Deployment::project));
        // Versions are shown only while a deployment runs two.
        Map<String, Set<Integer>> versions = instances.stream().filter(instance -> instance.version() != null)
                .collect(Collectors.groupingBy(Instance::deployment, Collectors.mapping(Instance::version, Collectors.toSet())));
        long nowMillis = System.currentTimeMillis();
        boolean measured = instances.stream().anyMatch(instance -> instance.residentBytes() != null);
        List<String> header = new ArrayList<>(List.of("INSTANCE", "STATE", "NODE", "PID", "RESTARTS", "SINCE"));
        header.addAll(projects.isEmpty() ? List.of() : List.of("PROJECT"));
        header.addAll(measured ? List.of("CPU", "MEMORY", "LAST ERROR") : List.of("LAST ERROR"));
        Table table = new Table(header.toArray(String[]::new));
        for (Instance instance : instances) {
            boolean mixed = instance.version() != null && versions.get(instance.deployment()).size() > 1;
            List<Object> row = new ArrayList<>(List.of(
                    instance.deployment() + "/" + instance.shortName(),
                    instance.shownState() + (mixed ? "(v" + instance.version() + ")" : ""),
                    Objects.requireNonNullElse(instance.node(), "-"),
                    instance.pid() == null || instance.pid() == 0 ? "-" : instance.pid(), instance.restartCount(),
                    instance.sinceMillis() == 0 ? "-" : Age.of(nowMillis - instance.sinceMillis())));
            if (!projects.isEmpty()) {
                row.add(projects.getOrDefault(instance.deployment(), Resource.DEFAULT_PROJECT));
            }
            if (measured) {
                // One word each, so that scripts can count the columns.
                row.add(instance.cpuMillicores() == null ? "-" : Cores.of(instance.cpuMillicores()));
                row.add(instance.residentBytes() == null ? "-" : Math.ceilDiv(instance.residentBytes(), 1 << 20) + "MiB");
            }
            row.add(lastError(instance));
            table.row(row.toArray());
        }
        return table.toString();
    }

    /** Whole, because its end names the cause. Nodes keep it short. */
    private static String lastError(Instance instance) {
        String error = instance.lastError();
        return error.equals("null") ? "" : error.lines().findFirst().orElse("");
    }
}
