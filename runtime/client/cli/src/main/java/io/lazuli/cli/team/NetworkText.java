package io.lazuli.cli.team;

import io.lazuli.api.network.NetworkApi;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who may reach what, for people. */
final class NetworkText {

    private static final int HTTP_PORT = 80;

    private NetworkText() {}

    static String of(NetworkApi.Networks networks) {
        Table cloud = new Table("Public ports", listed(networks.publicPorts()))
                .row("Closed", listed(Stream.concat(
                        Stream.of("the nodes", "other projects", "metadata services"), networks.closed().stream()).toList()))
                .row("Metadata services", listed(networks.metadataServices()));
        return Stream.concat(Stream.of(cloud.toString()), networks.projects().stream().map(NetworkText::project))
                .collect(Collectors.joining("\n\n"));
    }

    static String listed(List<String> entries) {
        return entries.isEmpty() ? NetworkApi.NONE : String.join(", ", entries);
    }

    private static String project(NetworkApi.OfProject project) {
        Table rules = new Table("Project", project.name())
                .row("Network", project.network() ? "own" : "shared with the nodes, so rules hold only for its images");
        if (project.network() || !project.roles().isEmpty() || !project.opened().isEmpty()
                || !project.egress().equals(List.of(NetworkApi.ALL))) {
            rules.row("Egress", listed(project.egress())).row("Opened", listed(project.opened()));
        }
        if (project.publicPorts() != null) {
            rules.row("Granted ports", listed(project.publicPorts()));
        }
        project.shared().forEach(port -> rules.row("Shares", port.host() + ":" + port.port() + " with " + port.with()));
        project.received().forEach(port -> rules.row("Shared with it", port.host() + ":" + port.port()));
        Table ports = new Table("PRIVATE ADDRESS", "PORT", "PROJECTS", "FROM OUTSIDE");
        for (NetworkApi.Listener role : project.roles()) {
            if (!role.web().equals(NetworkApi.NONE)) {
                ports.row(role.host() + ":" + HTTP_PORT, "http", reaching(project, role, HTTP_PORT),
                        role.web().equals("private") ? "nobody" : clients(role.clientNetworks()) + " at the gateway");
            }
            new TreeMap<>(role.ports()).forEach((name, port) -> ports.row(role.host() + ":" + port, name,
                    reaching(project, role, port), role.published().stream().filter(one -> one.name().equals(name))
                            .map(NetworkText::published).findAny().orElse("nobody")));
            if (role.anyPort()) {
                ports.row(role.host() + ":*", "any", "only the deployment " + role.deployment(), "nobody");
            }
            if (!role.aliases().isEmpty()) {
                rules.row("Aliases", listed(role.aliases()) + " for " + role.host());
            }
        }
        return rules + (project.roles().isEmpty() ? "" : "\n\n" + ports);
    }

    private static String reaching(NetworkApi.OfProject project, NetworkApi.Listener role, int port) {
        return listed(Stream.concat(Stream.of(project.name()), project.shared().stream()
                .filter(one -> one.host().equals(role.host()) && one.port() == port).map(NetworkApi.Shared::with)).toList());
    }

    private static String published(NetworkApi.Published port) {
        return clients(port.clientNetworks()) + " at port " + port.port()
                + (port.tlsHost().isEmpty() ? "" : ", TLS as " + port.tlsHost())
                + (port.proxyProtocol() == 0 ? "" : ", PROXY v" + port.proxyProtocol());
    }

    private static String clients(List<String> networks) {
        return networks.isEmpty() ? "everybody" : listed(networks);
    }
}
