package io.lazuli.fabric.service.project;

import io.lazuli.api.access.IsolationApi.Finding;
import io.lazuli.api.network.NetworkApi;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.PublicPortRules;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.IsolationGaps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** What {@code lazuli doctor} says of the networks of projects. */
final class NetworkFindings {

    private static final int MAX_PORT_FINDINGS = 30;

    private NetworkFindings() {}

    /** It blocks. */
    static NetworkApi.Examined of(CloudProjects projects, NetworkSupport support) {
        return of(Blocking.await(projects.table()), Blocking.await(projects.fabric().holdings()),
                Blocking.await(support.nodes().knownNetworkProblems()),
                Optional.of(IsolationGaps.tlsRemedy(support.node().config())).filter(remedy -> support.lacksTls()));
    }

    /** @param tlsRemedy empty unless the cloud has several nodes without TLS */
    static NetworkApi.Examined of(
            ProjectTable table, List<Holding> holdings, SortedMap<NodeId, String> problems, Optional<String> tlsRemedy) {
        Set<String> own = table.networkPolicy().projects().keySet();
        List<Finding> faults = new ArrayList<>();
        List<Finding> notes = new ArrayList<>(table.listed().stream().filter(entry -> entry.sandbox() && !entry.network())
                .map(entry -> shared(entry.name(), tlsRemedy)).toList());
        NetworkSupport.problems(problems).forEach(problem -> (own.isEmpty() ? notes : faults).add(new Finding(problem,
                "it runs no code of a project with its own network",
                "give it iproute2, nftables, slirp4netns and /dev/net/tun; see access/network.md in the manual")));
        tlsRemedy.filter(remedy -> !own.isEmpty()).ifPresent(remedy -> faults.add(new Finding(NetworkSupport.NO_TLS,
                "an instance in its own network cannot be reached from another node", remedy)));
        holdings.stream().filter(one -> one.standing() == Holding.ClaimState.DEPLOYED)
                .filter(one -> one.tenancy().network() && !own.contains(one.project())).map(Holding::project).distinct().sorted()
                .forEach(project -> faults.add(new Finding(
                        "deployments of the project " + project + " have their own network, but the project has none",
                        "no stored rule lets their code reach anything outside the cloud",
                        "restore the project, or run 'lazuli project set " + project + "' with --network or --no-network")));
        if (!table.network().publicPorts().isEmpty() && table.listed().size() > 1) {
            notes.add(openPorts(table));
        }
        holdings.stream().flatMap(holding -> portsOfOthers(table, holding)).limit(MAX_PORT_FINDINGS).forEach(faults::add);
        return new NetworkApi.Examined(own.size(), faults, notes);
    }

    private static Finding openPorts(ProjectTable table) {
        return new Finding("the public ports " + Inventory.some(NetworkReplies.texts(table.network().publicPorts()))
                + " are open to all projects",
                "one team can take them all, and a public port can set cookies for any host that leads to it",
                "grant each team its own with 'lazuli network public-ports RANGE --project NAME', and then run "
                        + "'lazuli network public-ports none'");
    }

    /** A deploy at the moment of a grant leaves such a port, and so does a restore of the grant. */
    private static Stream<Finding> portsOfOthers(ProjectTable table, Holding holding) {
        return holding.publicPorts().stream().flatMap(port -> PublicPortRules.otherGrantee(table, holding.project(), port)
                .map(grantee -> new Finding(holding.name() + " publishes port " + port + ", which is granted to " + grantee,
                        "it keeps the port, but a restore would refuse it",
                        "give the deployment another port, or change the grant with 'lazuli network public-ports'")).stream());
    }

    private static Finding shared(String project, Optional<String> tlsRemedy) {
        return new Finding("the project " + project + " has a sandbox, but shares the network of the nodes",
                "its code reaches the ports of the nodes, the metadata service of their provider and all instances on that "
                        + "network; other code there reaches its instances without their sign-in, under any user's name",
                tlsRemedy.map(remedy -> remedy + "; then ").orElse("") + "run 'lazuli project set " + project
                        + " --network', which restarts its instances");
    }
}
