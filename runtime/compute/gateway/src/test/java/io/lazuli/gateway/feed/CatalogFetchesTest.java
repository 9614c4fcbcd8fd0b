package io.lazuli.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebPublisherProtocol.Command;
import io.lazuli.spec.web.WebReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CatalogFetchesTest {

    private static final int OWN = 2;

    private final List<ActorRef<Command>> publishers =
            IntStream.range(0, 3).mapToObj(node -> TestInbox.<Command>create("node-" + node).getRef()).toList();
    private final WebReports reports = new WebReports();
    private final CatalogFetches fetches = new CatalogFetches(new NodeId("node-" + OWN), reports);

    @BeforeEach
    void twoOtherNodesNameACatalog() {
        reports.list(Set.copyOf(publishers), Set.copyOf(publishers));
        assertFalse(reports.add(report(0, 2).withoutCatalog()));
        assertFalse(reports.add(report(1, 2).withoutCatalog()));
    }

    @Test
    void theOwnNodeIsAskedThoughOthersReportFirst() {
        reports.add(report(OWN, 1));
        assertEquals(Optional.empty(), fetches.next(0));
        reports.add(report(OWN, 2).withoutCatalog());
        assertAsks(OWN, 1);
    }

    @Test
    void anOwnNodeThatLagsIsPassedOver() {
        reports.add(report(OWN, 1));
        assertEquals(Optional.empty(), fetches.next(0));
        assertAsks(0, CatalogFetches.OWN_NODE_WAIT_NANOS);
    }

    @Test
    void silentPublishersTakeTurns() {
        assertAsks(0, 0);
        assertEquals(Optional.empty(), fetches.next(CatalogFetches.TIMEOUT_NANOS - 1));
        assertAsks(1, CatalogFetches.TIMEOUT_NANOS);
        assertAsks(0, 2 * CatalogFetches.TIMEOUT_NANOS);
    }

    @Test
    void anUnreachablePublisherIsPassedOver() {
        reports.list(Set.copyOf(publishers), Set.of(publishers.get(1)));
        assertAsks(1, 0);
    }

    @Test
    void aPendingReportDoesNotMakeAGatewayReady() {
        reports.add(report(OWN, 1));
        assertFalse(reports.covers(Set.of(new NodeId("node-0"))));
        assertTrue(reports.add(report(1, 2)));
        assertTrue(reports.covers(Set.of(new NodeId("node-0"))));
    }

    @Test
    void aNodeThatIsAlwaysAheadOfTheCatalogIsStillHeard() {
        int lead = 2 * WebReports.MAX_PENDING_PER_PUBLISHER;
        IntStream.range(3, 2 + lead).forEach(version -> reports.add(report(0, version).withoutCatalog()));
        for (int version = 2; version < 100; version++) {
            reports.add(report(0, version + lead).withoutCatalog());
            reports.add(report(1, version));
            assertEquals(2, reports.all().size());
            for (WebReport used : reports.all()) {
                assertTrue(used.sequence() <= version && used.sequence() >= version - lead, used + " at " + version);
            }
        }
    }

    private void assertAsks(int node, long nowNanos) {
        assertEquals(Optional.of(publishers.get(node)), fetches.next(nowNanos));
    }

    private WebReport report(int node, long version) {
        return new WebReport(publishers.get(node), new NodeId("node-" + node), version,
                new WebCatalog(1, version, List.of(), Set.of()), List.of());
    }
}
