package io.lazuli.fabric.service.project;

import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.network.NetworkApi;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.controller.ReservedPorts;
import io.lazuli.fabric.project.CloudNetwork;
import io.lazuli.fabric.project.NetworkService;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.RuleList;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.PortRange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The rules of networks as one node offers them. */
record ClusterNetworkService(CloudProjects projects, NetworkSupport support, Caller caller) implements NetworkService {

    private static final int FIRST_UNPRIVILEGED_PORT = 1_024;

    @Override
    public NetworkService on(Call call) {
        return new ClusterNetworkService(projects, support, call.caller());
    }

    @Override
    public CompletionStage<NetworkApi.Networks> show(Optional<String> project) {
        return projects.table().thenCompose(table -> projects.fabric().holdings().thenCompose(holdings -> {
            List<CompletableFuture<NetworkApi.OfProject>> seen = table.listed().stream()
                    .filter(entry -> project.map(entry.name()::equals).orElse(true))
                    .filter(entry -> caller.mayInProject(Permission.READ, entry.name()))
                    .map(entry -> describe(entry, table, holdings).toCompletableFuture()).toList();
            return CompletableFuture.allOf(seen.toArray(CompletableFuture<?>[]::new)).thenApply(all -> new NetworkApi.Networks(
                    NetworkReplies.texts(table.network().publicPorts()),
                    seen.isEmpty() ? List.of() : NetworkReplies.texts(table.network().closed()),
                    NetworkReplies.texts(NetworkPolicy.METADATA_SERVICES), seen.stream().map(CompletableFuture::join).toList()));
        }));
    }

    private CompletionStage<NetworkApi.OfProject> describe(ProjectEntry entry, ProjectTable table, List<Holding> holdings) {
        return projects.fabric().updates().currentRoles(holdings.stream()
                .filter(one -> (entry.network() || one.hasImage()) && one.project().equals(entry.name()))
                .filter(one -> one.standing() == Holding.ClaimState.DEPLOYED).map(Holding::name).toList())
                .thenApply(roles -> NetworkReplies.of(entry, table, roles));
    }

    @Override
    public CompletionStage<NetworkApi.Changed> setEgress(String project, Optional<List<Destination>> egress) {
        return change(before -> projects.stored().change(table -> table.changedRules(project, rules -> rules.withEgress(egress)))
                .thenApply(table -> new NetworkApi.Changed(
                        NetworkReplies.egress(table.get(project).rules()), whileShared(table.get(project)).toList())));
    }

    @Override
    public CompletionStage<NetworkApi.Changed> open(String project, List<Destination> destinations, boolean remove) {
        List<String> risks = destinations.stream()
                .filter(one -> !remove && NetworkPolicy.METADATA_SERVICES.stream().anyMatch(one::overlaps))
                .map(one -> one + " has the address of a metadata service, which may give out the credentials of a machine")
                .toList();
        return change(before -> {
            if (remove) {
                RuleList.requireListed(before.get(project).rules().opened(), destinations, "the opened destinations");
            }
            return projects.stored().change(table -> table.changedRules(
                            project, rules -> rules.withOpened(RuleList.changed(rules.opened(), destinations, remove))))
                    .thenApply(table -> new NetworkApi.Changed(NetworkReplies.texts(table.get(project).rules().opened()),
                            Stream.concat(risks.stream(), whileShared(table.get(project))).toList()));
        });
    }

    /** Rules can be set first, so that they hold from the start of the network. */
    private static Stream<String> whileShared(ProjectEntry entry) {
        return entry.network() ? Stream.empty() : Stream.of("this holds only for images, because project '" + entry.name()
                + "' shares the network of the nodes; for all its code run 'lazuli project set " + entry.name() + " --network'");
    }

    @Override
    public CompletionStage<NetworkApi.Changed> close(List<Destination> destinations, boolean remove) {
        return change(before -> {
            if (remove) {
                RuleList.requireListed(before.network().closed(), destinations, "the destinations that an owner has closed");
            }
            return projects.stored().change(table -> table.withNetwork(new CloudNetwork(
                            table.network().publicPorts(), RuleList.changed(table.network().closed(), destinations, remove))))
                    .thenApply(table -> new NetworkApi.Changed(
                            NetworkReplies.texts(table.network().closed()), remove ? List.of() : stillOpen(table, destinations)));
        });
    }

    private static List<String> stillOpen(ProjectTable table, List<Destination> closed) {
        return table.listed().stream().flatMap(entry -> entry.rules().opened().stream()
                .filter(opened -> closed.stream().anyMatch(opened::overlaps))
                .map(opened -> opened + " stays open to project '" + entry.name() + "'")).toList();
    }

    @Override
    public CompletionStage<NetworkApi.Changed> setPublicPorts(List<PortRange> ranges) {
        return changePublicPorts(ranges, table -> table.withNetwork(new CloudNetwork(ranges, table.network().closed())));
    }

    @Override
    public CompletionStage<NetworkApi.Changed> grantPublicPorts(String project, List<PortRange> ranges) {
        return support.requireGrantLevel().thenCompose(
                reached -> changePublicPorts(ranges, table -> table.changed(project, entry -> entry.withPublicPorts(ranges))));
    }

    private CompletionStage<NetworkApi.Changed> changePublicPorts(List<PortRange> ranges, UnaryOperator<ProjectTable> change) {
        List<String> warnings = ranges.stream().allMatch(range -> range.first() >= FIRST_UNPRIVILEGED_PORT) ? List.of()
                : List.of("an edge node cannot listen at a port below " + FIRST_UNPRIVILEGED_PORT
                        + " by default; publish a higher one, and forward to it in the firewall");
        return change(before -> projects.inventory().thenCompose(inventory -> {
            ReservedPorts reserved = ReservedPorts.of(support.node().system());
            ranges.forEach(range -> reserved.firstIn(range).ifPresent(port -> {
                throw new FabricException(FabricErrorCode.NETWORK_REFUSED,
                        "the nodes need port " + port + "; choose other public ports than " + range);
            }));
            inventory.requirePublishedAllowed(change.apply(inventory.table()));
            return projects.stored().change(change);
        }).thenApply(table -> new NetworkApi.Changed(NetworkReplies.texts(ranges), warnings)));
    }

    @Override
    public CompletionStage<NetworkApi.Changed> share(NetworkApi.Share request) {
        return change(before -> new PortSharing(projects).change(request, caller));
    }

    private CompletionStage<NetworkApi.Changed> change(Function<ProjectTable, CompletionStage<NetworkApi.Changed>> store) {
        return support.requireLevel().thenCompose(reached -> projects.table()).thenCompose(store)
                .thenCompose(changed -> support.apply().thenApply(ofNodes -> new NetworkApi.Changed(
                        changed.entries(), Stream.concat(changed.warnings().stream(), ofNodes.stream()).toList())));
    }
}
