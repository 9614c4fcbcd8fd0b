package io.lazuli.database.catalog;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.service.Hooks;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What draining and retiring nodes means for databases. Pure. */
final class NodeRules {

    private NodeRules() {}

    static NodeOrders drained(NodeOrders orders, String node, boolean drained) {
        return new NodeOrders(set(orders.drained(), node, drained), orders.retired(), orders.fewerCopies());
    }

    static NodeOrders retired(NodeOrders orders, String node, boolean fewerCopies) {
        return new NodeOrders(orders.drained(), set(orders.retired(), node, true), set(orders.fewerCopies(), node, fewerCopies));
    }

    static NodeOrders reinstated(NodeOrders orders, String node) {
        return new NodeOrders(orders.drained(), set(orders.retired(), node, false), set(orders.fewerCopies(), node, false));
    }

    static boolean hasCopyOn(DatabaseStatus status, String node) {
        return status.copies().stream().anyMatch(copy -> copy.node().equals(node));
    }

    /**
     * Why the database cannot do without the node.
     *
     * @param order names the node by its id
     */
    static Optional<String> refusal(
            Hooks.Retire.Order order, Definition database, DatabaseStatus status, List<EngineOffer> offers) {
        String node = order.node();
        if (!hasCopyOn(status, node)) {
            return Optional.empty();
        }
        Predicate<String> stays = other -> !other.equals(node) && !database.nodes().retired().contains(other);
        boolean only = status.copies().stream().map(DatabaseStatus.Copy::node).noneMatch(stays);
        boolean spare = offers.stream().anyMatch(offer -> stays.test(offer.node()) && !hasCopyOn(status, offer.node())
                && offer.majorVersions().contains(database.majorVersion()));
        String has = node + " has " + (only ? "the only" : "a") + " copy of database '" + database.name() + "'";
        if (!status.serves()) {
            return Optional.of(has + ", which does not serve now and may need it. " + (only
                    ? "Start the node, or delete the database" : "'lazuli database show " + database.name() + "' tells why"));
        }
        if (!spare && (only || !(order.replaced() || order.fewerCopies()))) {
            return Optional.of(has + ", and no other storage node with PostgreSQL " + database.majorVersion()
                    + " can take it. Start one first" + (only ? "" : ", or accept fewer copies with --fewer-copies"));
        }
        return Optional.empty();
    }

    private static List<String> set(List<String> nodes, String node, boolean member) {
        return Stream.concat(nodes.stream(), Stream.of(node)).filter(each -> member || !each.equals(node))
                .distinct().sorted().toList();
    }
}
