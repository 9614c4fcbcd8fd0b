package io.lazuli.database.catalog;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.store.keeper.Retirement;
import io.lazuli.storage.store.keeper.Retirements;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Copies the drains of nodes from the fabric, and their retirements from the store, into the catalog. The methods block. */
record NodeIntentSync(ServiceContext node, StoredCatalog catalog) {

    /** The nodes on which a new database can run. */
    EngineChoice engines() {
        List<String> retired = retirements().stream().map(Hooks.Retire.Order::node).toList();
        List<EngineOffer> offers = offers().stream().filter(offer -> !retired.contains(offer.node())).toList();
        return new EngineChoice(offers, node.storeVoters().stream().flatMap(voters -> voters.nodes().stream()).map(NodeId::value)
                .filter(id -> !retired.contains(id) && offers.stream().noneMatch(offer -> offer.node().equals(id))).toList(),
                downNodes(Stream.concat(retired.stream(), offers.stream().map(EngineOffer::node)).toList()));
    }

    /** It counts the store's voters, because nobody knows the name of one that has been away since the cloud's start. */
    private int downNodes(List<String> except) {
        return node.stores().leaderBoard().replicasOf(0).map(replicas -> replicas.voters()
                - (int) replicas.nodes().stream().map(NodeId::value).filter(id -> except.contains(id) || isUp(id)).count())
                .orElse(0);
    }

    List<EngineOffer> offers() {
        return Blocking.await(catalog.supervisors().get().engines());
    }

    void setDrained(String id, boolean drained) {
        // An earlier release must not meet the document. The first database takes over such drains.
        if (catalog.levelReached().getAsBoolean() || !catalog.read().equals(Catalog.EMPTY)) {
            order(orders -> NodeRules.drained(orders, id, drained));
        }
    }

    /** Copies the drains and retirements that were ordered while the cloud had no database. */
    void catchUp() {
        Catalog before = catalog.read();
        if (before.entries().isEmpty()) {
            members().stream().map(StatusApi.Node::id)
                    .filter(id -> node.all(Hooks.KnownDrains.class).stream().anyMatch(drains -> drains.isDrained(new NodeId(id))))
                    .forEach(id -> setDrained(id, true));
            followStore(before, Map.of());
        }
    }

    Optional<String> refusal(Hooks.Retire.Order given) {
        List<CatalogEntry> entries = catalog.read().all(Life.LIVE);
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        List<EngineOffer> offers = offers();
        Map<String, DatabaseStatus> statuses = catalog.statuses(entries);
        List<Hooks.Retire.Order> meant = meanings(given, statuses.values());
        return entries.stream().flatMap(entry -> statuses.containsKey(entry.id())
                ? meant.stream().flatMap(
                        order -> NodeRules.refusal(order, entry.definition(), statuses.get(entry.id()), offers).stream())
                : Stream.of("it is not known now where database '" + entry.name() + "' has its copies; try again")).findFirst();
    }

    void retire(Hooks.Retire.Order given) {
        List<CatalogEntry> entries = catalog.read().entries();
        if (!entries.isEmpty()) {
            store(byId(given, catalog.statuses(entries).values()));
        }
    }

    /**
     * A node is retired while the store says so, and after that until it is back or has no copy.
     *
     * @param seen was read before this call, so the store has had each of its retirements
     * @param statuses of its entries
     */
    void followStore(Catalog seen, Map<String, DatabaseStatus> statuses) {
        List<Hooks.Retire.Order> ofStore = retirements();
        ofStore.forEach(this::store);
        for (String id : seen.nodes().retired()) {
            boolean empty = statuses.size() == seen.entries().size()
                    && statuses.values().stream().noneMatch(status -> NodeRules.hasCopyOn(status, id));
            if (ofStore.stream().noneMatch(order -> order.node().equals(id)) && (empty || isUp(id))) {
                order(orders -> NodeRules.reinstated(orders, id));
            }
        }
    }

    private List<Hooks.Retire.Order> retirements() {
        return Blocking.await(new Retirements(node.rows()).read()).stream()
                .map(row -> new Hooks.Retire.Order(row.name(), row.kind() == Retirement.Kind.REPLACED, row.fewerCopies()))
                .map(order -> byId(order, List.of())).toList();
    }

    private Hooks.Retire.Order byId(Hooks.Retire.Order order, Collection<DatabaseStatus> statuses) {
        List<Hooks.Retire.Order> meant = meanings(order, statuses);
        return meant.size() == 1 ? meant.getFirst() : order;
    }

    /** An address that no member has may stand for any node that only databases remember. */
    private List<Hooks.Retire.Order> meanings(Hooks.Retire.Order order, Collection<DatabaseStatus> statuses) {
        List<StatusApi.Node> members = members();
        List<String> forgotten = statuses.stream().flatMap(status -> status.copies().stream()).map(DatabaseStatus.Copy::node)
                .distinct().filter(id -> members.stream().noneMatch(member -> member.id().equals(id))).toList();
        return members.stream()
                .filter(member -> order.node().equals(member.id()) || order.node().equals(member.endpoints().get("raft")))
                .map(StatusApi.Node::id).findFirst().map(List::of).orElse(forgotten).stream()
                .map(id -> new Hooks.Retire.Order(id, order.replaced(), order.fewerCopies())).toList();
    }

    private void store(Hooks.Retire.Order order) {
        order(orders -> NodeRules.retired(orders, order.node(), order.fewerCopies()));
    }

    private void order(UnaryOperator<NodeOrders> change) {
        catalog.change(stored -> stored.ordered(change.apply(stored.nodes())));
    }

    private boolean isUp(String id) {
        return members().stream().anyMatch(member -> member.id().equals(id) && member.state().equals("up"));
    }

    private List<StatusApi.Node> members() {
        return Blocking.await(node.require(Hooks.CloudNodes.class).list());
    }
}
