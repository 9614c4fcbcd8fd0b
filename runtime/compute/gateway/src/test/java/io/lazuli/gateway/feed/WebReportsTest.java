package io.lazuli.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebPublisherProtocol.Command;
import io.lazuli.spec.web.WebReport;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WebReportsTest {

    private static final NodeId NODE = new NodeId("node-1");
    private static final WebCatalog CATALOG = new WebCatalog(2, 1, List.of(), Set.of());

    private final ActorRef<Command> first = TestInbox.<Command>create("first").getRef();
    private final ActorRef<Command> second = TestInbox.<Command>create("second").getRef();
    private final WebReports reports = new WebReports();

    @BeforeEach
    void twoNodesHaveReported() {
        reports.list(Set.of(first, second), Set.of(first, second));
        reports.add(report(first, 1, CATALOG, "shop/web/0", "blog/web/0"));
        reports.add(report(second, 5, new WebCatalog(1, 9, List.of(), Set.of()), "shop/web/1"));
    }

    @Test
    void theNewestCatalogOutlivesTheNodeThatBroughtIt() {
        reports.list(Set.of(second), Set.of(second));
        assertEquals(CATALOG, reports.catalog());
        assertEquals(List.of("shop/web/1"), keys());
    }

    @Test
    void lateReportsChangeNothing() {
        reports.list(Set.of(second), Set.of(second));
        assertFalse(reports.add(report(first, 2, CATALOG, "shop/web/0")));
        assertFalse(reports.add(report(second, 4, CATALOG)));
        assertEquals(List.of("shop/web/1"), keys());
    }

    @Test
    void anUnreachableNodeServesOnlyRolesThatHaveNobodyElse() {
        reports.list(Set.of(first, second), Set.of(second));
        assertEquals(List.of("blog/web/0", "shop/web/1"), keys());
    }

    @Test
    void routesAreKnownWhenAControllerAndAllNodesWereHeard() {
        assertTrue(reports.covers(Set.of(NODE)));
        assertFalse(reports.covers(Set.of(NODE, new NodeId("node-3"))));
        assertFalse(new WebReports().covers(Set.of()));
    }

    @Test
    void aStagedRoleMayHaveNoInstancesOfItsOwn() {
        WebCatalog staged = new WebCatalog(3, 1, List.of(new WebRoleInfo("shop", "cart", List.of(), "").asStaged()), Set.of());
        assertTrue(reports.add(report(first, 2, staged)));
        assertEquals(staged, reports.catalog());
    }

    private List<String> keys() {
        return reports.instances().stream().map(instance -> instance.key().toString()).toList();
    }

    private static WebReport report(ActorRef<Command> publisher, long sequence, WebCatalog catalog, String... keys) {
        return new WebReport(publisher, NODE, sequence, catalog, Stream.of(keys)
                .map(key -> new WebInstance(InstanceKey.parse(key), "127.0.0.1", 20_000, InstanceState.READY, "")).toList());
    }
}
