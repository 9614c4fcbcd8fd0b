package io.lazuli.cluster;

import io.lazuli.api.ApiException;
import io.lazuli.cluster.CloudView.CloudStatus;
import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.store.RetirementRefusedException;
import io.lazuli.storage.store.keeper.Retirement;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the node that a person means and has the store and the services give it up. Keeps nothing. */
public final class NodeRetirements implements NodeOperations {

    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final String NO_STORAGE_NODE = "NoStorageNode";
    private static final String NODE_NOT_FOUND = "NodeNotFound";

    private final ClusterView view;
    private final ServiceContext context;
    private final MovedAddresses moved;

    public NodeRetirements(ClusterView view, ServiceContext context, MovedAddresses moved) {
        this.view = view;
        this.context = context;
        this.moved = moved;
    }

    @Override
    public CompletionStage<Void> remove(String node, boolean fewerCopies) {
        return retire(node, Retirement.Kind.REMOVED, fewerCopies);
    }

    @Override
    public CompletionStage<Void> replace(String node) {
        return retire(node, Retirement.Kind.REPLACED, false);
    }

    private CompletionStage<Void> retire(String node, Retirement.Kind kind, boolean fewerCopies) {
        Hooks.Retire.Order order = new Hooks.Retire.Order(node, kind == Retirement.Kind.REPLACED, fewerCopies);
        return view.status()
                .thenCompose(status -> requireDeadIfReplaced(order, status)
                        .thenApply(dead -> new Retirement(moved.nameAt(addressOf(node, status)), node, kind, fewerCopies)))
                .thenCompose(wish -> askServices(order).thenCompose(agreed -> context.stores().retire(wish)))
                .thenCompose(stored -> context.runAll(Hooks.Retire.class, hook -> hook.retired(order)))
                .exceptionallyCompose(failure -> retireWithoutStorage(order, Failures.cause(failure)))
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        Failures.cause(failure) instanceof RetirementRefusedException refused
                                ? new ApiException(CONFLICT, "NodeNeeded", refused.getMessage())
                                : Failures.cause(failure)));
    }

    /** A compute node may hold volumes. The failure stands unless a service has data on the node. */
    private CompletionStage<Void> retireWithoutStorage(Hooks.Retire.Order order, Throwable failure) {
        CompletionStage<Boolean> taken = CompletableFuture.completedStage(false);
        if (failure instanceof ApiException refused && Set.of(NO_STORAGE_NODE, NODE_NOT_FOUND).contains(refused.code())) {
            for (Hooks.Retire hook : context.all(Hooks.Retire.class)) {
                taken = taken.thenCombine(hook.retireWithoutStorage(order), Boolean::logicalOr);
            }
        }
        return taken.thenCompose(any -> any ? CompletableFuture.completedStage(null) : CompletableFuture.failedStage(failure));
    }

    /** The store refuses a member that is up. It does not know of a node that runs outside the cluster. */
    private CompletionStage<Void> requireDeadIfReplaced(Hooks.Retire.Order order, CloudStatus status) {
        return !order.replaced() ? CompletableFuture.completedStage(null)
                : view.signOfLife(addressOf(order.node(), status), status).thenAccept(sign -> sign.ifPresent(evidence -> {
                    throw new RetirementRefusedException(evidence + ". Only a dead node is replaced. Repair the links that "
                            + "'lazuli status' names, or stop the node and try again after half a minute");
                }));
    }

    private CompletionStage<Void> askServices(Hooks.Retire.Order order) {
        return context.runAll(Hooks.Retire.class, hook -> hook.refusal(order).thenAccept(refusal -> refusal.ifPresent(reason -> {
            throw new RetirementRefusedException(reason);
        })));
    }

    /** Of the node's Raft port. */
    private String addressOf(String node, CloudStatus status) {
        Optional<NodeStatus> known = status.nodes().stream().filter(one -> one.id().equals(node)).findFirst();
        if (known.isPresent() && !known.get().roles().contains(MemberFacts.STORAGE)) {
            throw new ApiException(CONFLICT, NO_STORAGE_NODE, node + " keeps no data; it can just be stopped");
        }
        // After a restart of all others nobody knows the name of a node that is gone, only where its copies were.
        return known.flatMap(one -> Optional.ofNullable(one.endpoints().get("raft")))
                .or(() -> status.groups().stream().flatMap(group -> group.replicas().stream())
                        .map(CloudView.ReplicaStatus::address).filter(node::equals).findFirst())
                .or(() -> context.all(Hooks.ChunkHolders.class).stream().flatMap(holders -> holders.addressOf(node).stream())
                        .findFirst())
                .orElseThrow(() -> new ApiException(NOT_FOUND, NODE_NOT_FOUND,
                        "there is no node " + node + "; lazuli status shows all"));
    }
}
