package io.lazuli.cluster;

import io.lazuli.api.ApiException;
import io.lazuli.cluster.CloudView.CloudStatus;
import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.storage.store.RetirementRefusedException;
import io.lazuli.storage.store.keeper.Retirement;
import io.lazuli.storage.store.wiring.Stores;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the node that a person means and has the store give it up. Keeps nothing. */
public final class NodeRetirements implements NodeOperations {

    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private final CloudView view;
    private final Stores stores;
    private final MovedAddresses moved;

    public NodeRetirements(CloudView view, Stores stores, MovedAddresses moved) {
        this.view = view;
        this.stores = stores;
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
        return view.status()
                .thenCompose(
                status -> stores.retire(new Retirement(moved.nameAt(addressOf(node, status)), node, kind, fewerCopies)))
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        Failures.cause(failure) instanceof RetirementRefusedException refused
                                ? new ApiException(CONFLICT, "NodeNeeded", refused.getMessage())
                                : Failures.cause(failure)));
    }

    /** Of the node's Raft port. */
    private static String addressOf(String node, CloudStatus status) {
        Optional<NodeStatus> known = status.nodes().stream().filter(one -> one.id().equals(node)).findFirst();
        if (known.isPresent() && !known.get().roles().contains(MemberFacts.STORAGE)) {
            throw new ApiException(CONFLICT, "NoStorageNode", node + " keeps no data; it can just be stopped");
        }
        // After a restart of all others nobody knows the name of a node that is gone, only where its copies were.
        return known.flatMap(one -> Optional.ofNullable(one.endpoints().get("raft")))
                .or(() -> status.groups().stream().flatMap(group -> group.replicas().stream())
                        .map(CloudView.ReplicaStatus::address).filter(node::equals).findFirst())
                .orElseThrow(() -> new ApiException(NOT_FOUND, "NodeNotFound",
                        "there is no node " + node + "; lazuli status shows all"));
    }
}
