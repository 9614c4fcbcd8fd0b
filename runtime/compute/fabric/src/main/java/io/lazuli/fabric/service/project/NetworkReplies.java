package io.lazuli.fabric.service.project;

import io.lazuli.api.network.NetworkApi;
import io.lazuli.fabric.api.UpdateService.CurrentRole;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.host.PrivateName;
import io.lazuli.service.network.ProjectNetwork;
import io.lazuli.service.network.ProjectNetwork.SharedPort;
import io.lazuli.spec.role.NetworkOptions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns the stored rules and the roles of a project into the records of the API. Pure. */
final class NetworkReplies {

    private NetworkReplies() {}

    /** @param roles by the project's deployments */
    static NetworkApi.OfProject of(ProjectEntry entry, ProjectTable table, Map<String, List<CurrentRole>> roles) {
        ProjectNetwork rules = entry.rules();
        List<NetworkApi.Listener> listeners = roles.keySet().stream().sorted().flatMap(name -> roles.get(name).stream()
                .filter(role -> entry.network() || role.options().hasImage())
                .filter(role -> role.options().listens(role.kind())).map(role -> listener(name, role))).toList();
        Stream<SharedPort> received = table.listed().stream()
                .flatMap(other -> other.rules().shared().stream()).filter(port -> port.withProject().equals(entry.name()));
        return new NetworkApi.OfProject(entry.name(), entry.network(), egress(rules), texts(rules.opened()), listeners,
                shared(rules.shared().stream()), shared(received),
                entry.publicPorts().isEmpty() ? null : texts(entry.publicPorts()));
    }

    static List<String> egress(ProjectNetwork rules) {
        return rules.egress().map(listed -> listed.isEmpty() ? List.of(NetworkApi.NONE) : texts(listed))
                .orElse(List.of(NetworkApi.ALL));
    }

    static List<String> texts(List<?> entries) {
        return entries.stream().map(Object::toString).toList();
    }

    private static NetworkApi.Listener listener(String deployment, CurrentRole role) {
        NetworkOptions options = role.options().network();
        String audience = options.isPrivate() ? "private" : "public";
        return new NetworkApi.Listener(deployment, role.name(), PrivateName.of(deployment, role.name()),
                role.options().servesHttp(role.kind()) ? audience : NetworkApi.NONE, options.clientNetworks(),
                new TreeMap<>(options.ports()), options.published().stream().map(port -> new NetworkApi.Published(
                        port.name(), port.port(), port.proxyProtocol(), port.tlsHost(), port.clientNetworks())).toList(),
                role.options().image().anyPort(), role.options().image().aliases());
    }

    private static List<NetworkApi.Shared> shared(Stream<SharedPort> ports) {
        return ports.map(port -> new NetworkApi.Shared(
                PrivateName.of(port.deployment(), port.role()), port.port(), port.withProject())).toList();
    }
}
