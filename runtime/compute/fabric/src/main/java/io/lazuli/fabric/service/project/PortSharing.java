package io.lazuli.fabric.service.project;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.network.NetworkApi;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.UpdateService.CurrentRole;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.RuleList;
import io.lazuli.service.network.ProjectNetwork.SharedPort;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.spec.role.NetworkOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Opens private ports to other projects. That ends when the deployment is removed or moved, or the other project is removed. */
record PortSharing(CloudProjects projects) implements ProjectData {

    /** The result lists the other projects that reach the port afterwards. */
    CompletionStage<NetworkApi.Changed> change(NetworkApi.Share request, Caller caller) {
        String name = request.name();
        return projects.of(Resource.deployment(name)).thenCompose(found -> {
            String owner = found.orElseThrow(() -> notFound(name));
            if (!caller.mayInProject(Permission.OWN, owner)) {
                throw new FabricException(FabricErrorCode.FORBIDDEN, "this needs the role owner in project '" + owner + "'");
            }
            return projects.fabric().updates().currentRoles(List.of(name)).thenCompose(roles -> {
                int number = number(request, Optional.ofNullable(roles.get(name)).orElseThrow(() -> notFound(name)));
                SharedPort port = new SharedPort(name, request.role(), number, request.with());
                boolean image = roles.get(name).stream()
                        .anyMatch(role -> role.name().equals(request.role()) && role.options().hasImage());
                return (request.remove() ? remove(owner, port)
                        : projects.stored().change(table -> added(table, owner, port, image)))
                        .thenApply(table -> new NetworkApi.Changed(receivers(table.get(owner), port),
                                request.remove() ? List.of() : warnings(table.get(request.with()), caller)));
            });
        });
    }

    private static FabricException notFound(String name) {
        return new FabricException(FabricErrorCode.DEPLOYMENT_NOT_FOUND, "there is no deployment named '" + name + "'");
    }

    /** A port that the role has lost by an update can still be taken back by its number. */
    private static int number(NetworkApi.Share request, List<CurrentRole> roles) {
        if (request.remove() && request.port().matches("[0-9]{1,5}")) {
            return Integer.parseInt(request.port());
        }
        CurrentRole role = roles.stream().filter(one -> one.name().equals(request.role())).findAny()
                .orElseThrow(() -> new FabricException(
                        FabricErrorCode.ROLE_NOT_FOUND, "'" + request.name() + "' has no role '" + request.role() + "'"));
        List<Map.Entry<String, Integer>> ports = new ArrayList<>(new TreeMap<>(role.options().network().ports()).entrySet());
        if (role.options().servesHttp(role.kind())) {
            ports.add(Map.entry("http", NetworkOptions.HTTP_PORT));
        }
        return ports.stream().filter(port -> List.of(port.getKey(), port.getValue().toString()).contains(request.port()))
                .findFirst().orElseThrow(() -> new FabricException(FabricErrorCode.NETWORK_REFUSED,
                        "'" + request.name() + "/" + role.name() + "' has no port '" + request.port() + "'; it has "
                        + (ports.isEmpty() ? "none" : Inventory.some(NetworkReplies.texts(ports))))).getValue();
    }

    private static ProjectTable added(ProjectTable table, String owner, SharedPort port, boolean ofImage) {
        if (table.getOpen(port.withProject()).name().equals(owner)) {
            throw new FabricException(FabricErrorCode.NETWORK_REFUSED,
                    "'" + port.deployment() + "' is in project '" + owner + "', which reaches it already; name another one");
        }
        if (!ofImage) {
            table.get(owner).requireNetwork();
        }
        return table.changedRules(owner, rules -> rules.withShared(RuleList.with(rules.shared(), List.of(port))));
    }

    private CompletionStage<ProjectTable> remove(String owner, SharedPort port) {
        return projects.table().thenCompose(before -> {
            RuleList.requireListed(receivers(before.get(owner), port), List.of(port.withProject()),
                    "the projects that reach port " + port.port() + " of '" + port.deployment() + "/" + port.role() + "'");
            return projects.stored().change(table -> table.withoutShared(port::equals));
        });
    }

    private static List<String> receivers(ProjectEntry owner, SharedPort port) {
        return owner.rules().shared().stream()
                .filter(one -> one.equals(new SharedPort(port.deployment(), port.role(), port.port(), one.withProject())))
                .map(SharedPort::withProject).sorted().toList();
    }

    /** Only a reader of the other project learns how that is set up. */
    private static List<String> warnings(ProjectEntry other, Caller caller) {
        return other.network() || !caller.mayInProject(Permission.READ, other.name()) ? List.of()
                : List.of("project '" + other.name() + "' reaches the port only from its images, until it has its own network");
    }

    @Override
    public CompletionStage<?> forget(Resource resource) {
        return resource.kind() == Resource.Kind.DEPLOYMENT ? projects.stored().endSharing(resource.name())
                : CompletableFuture.completedStage(null);
    }

    /** A request that has crossed a removal, or a recovery, may have left a shared port under the name. */
    @Override
    public CompletionStage<?> arrived(Resource resource, boolean moved) {
        return forget(resource);
    }
}
