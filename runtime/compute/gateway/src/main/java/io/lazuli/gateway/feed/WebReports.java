package io.lazuli.gateway.feed;

import io.lazuli.host.InstanceState;
import io.lazuli.host.WebCatalog;
import io.lazuli.host.WebInstance;
import io.lazuli.host.WebRoleInfo;
import io.lazuli.host.publish.WebPublisher;
import io.lazuli.host.publish.WebReport;
import io.lazuli.kernel.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** What a gateway has heard from the compute nodes, put together. One report for each publisher. */
final class WebReports {

    private final Map<ActorRef<WebPublisher.Command>, WebReport> reports = new HashMap<>();
    private Set<ActorRef<WebPublisher.Command>> listed = Set.of();
    private Set<ActorRef<WebPublisher.Command>> reachable = Set.of();
    private WebCatalog catalog = WebCatalog.UNKNOWN;
    private Set<String> stagedGenerations = Set.of();

    /** The instances of all other publishers are gone. The catalog stays. */
    void list(Set<ActorRef<WebPublisher.Command>> all, Set<ActorRef<WebPublisher.Command>> answering) {
        listed = Set.copyOf(all);
        reachable = Set.copyOf(answering);
        reports.keySet().retainAll(listed);
    }

    /** Tells whether the report was news. */
    boolean add(WebReport report) {
        if (!listed.contains(report.publisher()) || report.sequence() <= sequenceOf(report.publisher())) {
            return false;
        }
        reports.put(report.publisher(), report);
        if (report.catalog().isNewerThan(catalog)) {
            catalog = report.catalog();
            stagedGenerations = catalog.roles().stream().filter(WebRoleInfo::staged)
                    .map(role -> role.deployment() + "/" + role.role() + "/" + role.roleGenerations().getFirst())
                    .collect(Collectors.toSet());
        }
        return true;
    }

    /** 0 if it has not been heard. */
    long sequenceOf(ActorRef<WebPublisher.Command> publisher) {
        return reports.containsKey(publisher) ? reports.get(publisher).sequence() : 0;
    }

    Set<ActorRef<WebPublisher.Command>> reachablePublishers() {
        return reachable;
    }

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
