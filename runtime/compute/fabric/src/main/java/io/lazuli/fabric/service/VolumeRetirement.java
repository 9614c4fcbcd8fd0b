package io.lazuli.fabric.service;

import io.lazuli.api.ApiException;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.Hooks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Drains a living node that is removed from a cloud with volumes, because only a drain moves its volumes and keeps others away.
 * Those of a dead node stay there.
 *
 * @param volumes reads all records
 */
record VolumeRetirement(Supplier<CompletionStage<List<Volume>>> volumes, Hooks.CloudNodes nodes, Hooks.Drain drain)
        implements Hooks.Retire {

    private static final int CONFLICT = 409;

    @Override
    public CompletionStage<Optional<String>> refusal(Order order) {
        return livingHolder(order).thenCombine(nodes.list(), (holder, all) -> holder
                .filter(id -> all.stream().noneMatch(other -> computes(other) && !other.id().equals(id)))
                .map(id -> "no other compute node is up to take the volumes of " + id
                        + "; start one, or stop their deployments and drain the node first"));
    }

    @Override
    public CompletionStage<Void> retired(Order order) {
        return livingIfAny(order, (id, volume) -> true).thenCompose(node -> node.map(id -> drain.setDrained(new NodeId(id), true))
                .orElseGet(() -> CompletableFuture.completedStage(null)));
    }

    @Override
    public CompletionStage<Boolean> retireWithoutStorage(Order order) {
        return first(volume -> volume.home().node().equals(order.node()))
                .thenCompose(held -> held.isEmpty() ? CompletableFuture.completedStage(false)
                        : livingHolder(order).thenCompose(holder -> drain.setDrained(
                                new NodeId(holder.orElseThrow(() -> needed(held.get()))), true)).thenApply(drained -> true));
    }

    private static ApiException needed(Volume volume) {
        return new ApiException(CONFLICT, "NodeNeeded", volume.home().node() + " holds the volume " + volume.fullName()
                + ". 'lazuli node remove' moves it while the node runs. If the node is lost, 'lazuli volume failover "
                + volume.fullName() + "' goes on from the newest snapshot");
    }

    /** The id of the node that is to be removed, if it is up and holds a volume. */
    private CompletionStage<Optional<String>> livingHolder(Order order) {
        return livingIfAny(order, (id, volume) -> volume.home().node().equals(id));
    }

    private CompletionStage<Optional<String>> livingIfAny(Order order, BiPredicate<String, Volume> matters) {
        return nodes.list().thenCompose(all -> all.stream().filter(node -> !order.replaced() && computes(node))
                .filter(node -> order.node().equals(node.id()) || order.node().equals(node.endpoints().get("raft"))).findFirst()
                .map(node -> first(volume -> matters.test(node.id(), volume)).thenApply(found -> found.map(volume -> node.id())))
                .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())));
    }

    private CompletionStage<Optional<Volume>> first(Predicate<Volume> wanted) {
        return volumes.get().thenApply(all -> all.stream().filter(volume -> !volume.isDeleted()).filter(wanted).findFirst());
    }

    private static boolean computes(StatusApi.Node node) {
        return node.state().equals("up") && node.roles().contains(MemberFacts.COMPUTE);
    }
}
