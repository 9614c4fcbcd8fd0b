package io.lazuli.gateway.feed;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.web.CatalogId;
import io.lazuli.spec.web.WebPublisherProtocol.Command;
import io.lazuli.spec.web.WebReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.actor.typed.ActorRef;

/** Decides when a gateway fetches the catalog, and from which publisher. One fetch is under way at a time. */
final class CatalogFetches {

    /** The controller tells all nodes at once, so the gateway's own node mostly has a catalog this soon after another. */
    static final long OWN_NODE_WAIT_NANOS = 250_000_000L;
    /** With the wait above this is half of the shortest drain, of which a pending report may tell. */
    static final long TIMEOUT_NANOS = 750_000_000L;

    private final NodeId ownNode;
    private final WebReports reports;
    /** The publishers that were asked and still have a pending report. The last was asked last. */
    private final List<ActorRef<Command>> asked = new ArrayList<>();
    private OptionalLong pendingSinceNanos = OptionalLong.empty();
    private CatalogId awaited = CatalogId.UNKNOWN;
    private long askedAtNanos;

    CatalogFetches(NodeId ownNode, WebReports reports) {
        this.ownNode = ownNode;
        this.reports = reports;
    }

    /** The publisher to ask now, if any. It then counts as asked. */
    Optional<ActorRef<Command>> next(long nowNanos) {
        List<WebReport> pending = reports.pending();
        asked.retainAll(pending.stream().map(WebReport::publisher).toList());
        if (pending.isEmpty()) {
            pendingSinceNanos = OptionalLong.empty();
            return Optional.empty();
        }
        pendingSinceNanos = OptionalLong.of(pendingSinceNanos.orElse(nowNanos));
        boolean mayAnswer = !asked.isEmpty() && (reports.reachablePublishers().contains(asked.getLast())
                || pending.stream().map(WebReport::publisher).noneMatch(reports.reachablePublishers()::contains));
        if (mayAnswer && awaited.isNewerThan(reports.catalog().id()) && nowNanos - askedAtNanos < TIMEOUT_NANOS) {
            return Optional.empty();
        }
        WebReport source = pending.stream().min(preference()).orElseThrow();
        if (pending.stream().noneMatch(this::isOwn) && reports.all().stream().anyMatch(this::isOwn)
                && nowNanos - pendingSinceNanos.getAsLong() < OWN_NODE_WAIT_NANOS) {
            return Optional.empty();
        }
        asked.remove(source.publisher());
        asked.add(source.publisher());
        awaited = source.catalogId();
        askedAtNanos = nowNanos;
        return Optional.of(source.publisher());
    }

    /** Reachable publishers take turns. Of those that have had none, the own node is first, then that with the newest catalog. */
    private Comparator<WebReport> preference() {
        return Comparator.comparing((WebReport report) -> !reports.reachablePublishers().contains(report.publisher()))
                .thenComparingInt(report -> asked.indexOf(report.publisher()))
                .thenComparing(report -> !isOwn(report))
                .thenComparing(WebReport::catalogId, Comparator.reverseOrder())
                .thenComparing(report -> report.node().value());
    }

    private boolean isOwn(WebReport report) {
        return report.node().equals(ownNode);
    }
}
