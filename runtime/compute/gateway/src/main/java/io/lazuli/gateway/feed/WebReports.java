package io.lazuli.gateway.feed;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.CatalogId;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebPublisherProtocol.Command;
import io.lazuli.spec.web.WebReport;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What a gateway has heard from the compute nodes, put together. One report of each publisher is in use. A report that names
 * a newer catalog than the gateway has is pending: it has no effect until that catalog or a later one is here.
 */
final class WebReports {

    static final int MAX_PENDING_PER_PUBLISHER = 8;

    /** The last report for each catalog. If only the newest were kept, it could stay ahead of the fetched catalogs for ever. */
    private final Map<ActorRef<Command>, NavigableMap<CatalogId, WebReport>> pending = new HashMap<>();
    private final Map<ActorRef<Command>, WebReport> reports = new HashMap<>();
    private Set<ActorRef<Command>> listed = Set.of();
    private Set<ActorRef<Command>> reachable = Set.of();
    private WebCatalog catalog = WebCatalog.UNKNOWN;
    private Set<String> stagedGenerations = Set.of();

    /** The instances of all other publishers are gone. The catalog stays. */
    void list(Set<ActorRef<Command>> all, Set<ActorRef<Command>> answering) {
        listed = Set.copyOf(all);
        reachable = Set.copyOf(answering);
        reports.keySet().retainAll(listed);
        pending.keySet().retainAll(listed);
    }

    /** Tells whether the catalog or a report in use has changed. */
    boolean add(WebReport report) {
        if (!listed.contains(report.publisher())) {
            return false;
        }
        boolean bringsCatalog = report.catalog().isNewerThan(catalog);
        if (bringsCatalog) {
            learn(report.catalog());
        }
        if (report.sequence() <= sequenceOf(report.publisher())) {
            return bringsCatalog;
        }
        if (report.catalogId().isNewerThan(catalog.id())) {
            defer(report);
            return false;
        }
        reports.put(report.publisher(), report.withoutCatalog());
        return true;
    }

    private void learn(WebCatalog newer) {
        catalog = newer;
        stagedGenerations = catalog.roles().stream().filter(WebRoleInfo::staged).filter(role -> !role.roleGenerations().isEmpty())
                .map(role -> role.deployment() + "/" + role.role() + "/" + role.roleGenerations().getFirst())
                .collect(Collectors.toSet());
        pending.forEach((publisher, byCatalog) -> {
            Map<CatalogId, WebReport> usable = byCatalog.headMap(catalog.id(), true);
            usable.values().forEach(report -> reports.put(publisher, report));
            usable.clear();
        });
        pending.values().removeIf(Map::isEmpty);
    }

    private void defer(WebReport report) {
        NavigableMap<CatalogId, WebReport> byCatalog = pending.computeIfAbsent(report.publisher(), publisher -> new TreeMap<>());
        byCatalog.put(report.catalogId(), report);
        if (byCatalog.size() > MAX_PENDING_PER_PUBLISHER) {
            // The oldest are the next to be usable, and the newest is not sent again.
            byCatalog.remove(byCatalog.lowerKey(report.catalogId()));
        }
    }

    /** The newest report of each publisher that has a newer catalog than the gateway. */
    List<WebReport> pending() {
        return pending.values().stream().map(byCatalog -> byCatalog.lastEntry().getValue()).toList();
    }

    /** Of its newest report, which may be pending. 0 if it has not been heard. */
    long sequenceOf(ActorRef<Command> publisher) {
        if (pending.containsKey(publisher)) {
            return pending.get(publisher).lastEntry().getValue().sequence();
        }
        return reports.containsKey(publisher) ? reports.get(publisher).sequence() : 0;
    }

    Set<ActorRef<Command>> reachablePublishers() {
        return reachable;
    }

    /** Those in use. */
    Collection<WebReport> all() {
        return reports.values();
    }

    WebCatalog catalog() {
        return catalog;
    }

    /** Whether the catalog is known, and what each of these nodes runs. */
    boolean covers(Set<NodeId> nodes) {
        return catalog.isNewerThan(WebCatalog.UNKNOWN)
                && reports.values().stream().map(WebReport::node).collect(Collectors.toSet()).containsAll(nodes);
    }

    /** Those of unreachable nodes count only where their role has no other that is Ready: such a node may just be busy. */
    List<WebInstance> instances() {
        List<WebInstance> sure = instancesOf(true).toList();
        Set<String> served = sure.stream().filter(instance -> instance.state() == InstanceState.READY)
                .map(this::roleOf).collect(Collectors.toSet());
        return Stream.concat(sure.stream(), instancesOf(false).filter(instance -> !served.contains(roleOf(instance))))
                .sorted(Comparator.comparing(WebInstance::key)).toList();
    }

    private Stream<WebInstance> instancesOf(boolean reachableNodes) {
        return reports.values().stream().filter(report -> reachable.contains(report.publisher()) == reachableNodes)
                .flatMap(report -> report.instances().stream());
    }

    /** A staged role counts as one of its own. */
    private String roleOf(WebInstance instance) {
        String role = instance.key().deployment() + "/" + instance.key().role();
        String generation = role + "/" + instance.roleGeneration();
        return stagedGenerations.contains(generation) ? generation : role;
    }
}
