package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.keeper.Retirement.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the leader of group 0 wants of the leaders of all groups. It tells it again and again, so that a lost message
 * costs little.
 *
 * @param term in which it leads group 0: the newest plan counts
 * @param leaving Raft addresses of nodes that are to hold nothing; if such a node is gone, its replicas are replaced at once
 * @param dispensable of these, those whose replicas may go without others in their place
 * @param move the one replica of the cloud that is added now to spread them better; the group's leader removes
 *     another one for it later
 */
public record CloudPlan(long term, Set<String> leaving, Set<String> dispensable, Optional<NewReplica> move) {

    static final CloudPlan NONE = new CloudPlan(0, Set.of(), Set.of(), Optional.empty());

    static CloudPlan of(long term, List<Retirement> retirements, Optional<NewReplica> move) {
        return new CloudPlan(
                term, retirements.stream().map(Retirement::address).collect(Collectors.toSet()),
                retirements.stream().filter(one -> one.kind() == Kind.REMOVED && one.fewerCopies()).map(Retirement::address)
                        .collect(Collectors.toSet()),
                move);
    }

    record NewReplica(int group, NodeId node) {}
}
