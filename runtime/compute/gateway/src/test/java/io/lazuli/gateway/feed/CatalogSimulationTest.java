package io.lazuli.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebPublisherProtocol.Command;
import io.lazuli.spec.web.WebReport;
import io.lazuli.testsupport.TestSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** One gateway's {@link WebReports} and {@link CatalogFetches}, with simulated publishers, network and time. */
class CatalogSimulationTest {

    private static final int STEP_MILLIS = 50;
    private static final int POLL_INTERVAL_MILLIS = 1_000;
    private static final int SETTLE_MILLIS = 6_000;

    private record Delivery(long atMillis, Runnable action) {}

    private final Random random = new Random(TestSeed.get());
    private final PriorityQueue<Delivery> network = new PriorityQueue<>(Comparator.comparingLong(Delivery::atMillis));
    /** The current report of each node. */
    private final List<WebReport> published = new ArrayList<>();
    private WebReports reports;
    private CatalogFetches fetches;
    private WebCatalog catalog = WebCatalog.UNKNOWN;
    private int oldNodes;
    private double lossRate;
    private int maxDelayMillis = 200;
    private long nowMillis;
    private int catalogsReceived;

    @Test
    void aGatewayGetsEachCatalogOnceInACloudOfAnySize() {
        for (int nodes : List.of(1, 3, 9, 30)) {
            startCloud(nodes);
            changeCatalog();
            settle();
            assertEquals(1, catalogsReceived);
            IntStream.range(0, nodes).forEach(node -> publish(node, catalog));
            settle();
            assertEquals(1, catalogsReceived, "changed instances and idle time cost none");
            startGateway();
            settle();
            assertEquals(2, catalogsReceived, "a new gateway needs no controller");
        }
    }

    @Test
    void lostAndReorderedMessagesAndRestartsAreMadeUpFor() {
        for (int run = 0; run < 100; run++) {
            startCloud(1 + random.nextInt(9));
            oldNodes = random.nextInt(4) == 0 ? random.nextInt(published.size()) : 0;
            lossRate = random.nextDouble(0.6);
            maxDelayMillis = 1 + random.nextInt(1_500);
            for (int step = 0; step < 200; step++) {
                disturb(random.nextInt(published.size()));
                step();
            }
            catalog = nextCatalog();
            publish(random.nextInt(published.size()), catalog);
            step();
            lossRate = 0;
            maxDelayMillis = 200;
            settle();
        }
    }

    private void disturb(int node) {
        int choice = random.nextInt(100);
        if (choice == 0) {
            startGateway();
        } else if (choice < 3) {
            published.set(node, firstReport(node));
            list();
        } else if (choice < 40) {
            changeCatalog();
        } else {
            publish(node, published.get(node).catalog());
        }
    }

    private void startCloud(int nodes) {
        network.clear();
        published.clear();
        IntStream.range(0, nodes).forEach(node -> published.add(firstReport(node)));
        catalogsReceived = 0;
        startGateway();
    }

    private WebReport firstReport(int node) {
        return new WebReport(TestInbox.<Command>create("publisher" + random.nextLong()).getRef(),
                new NodeId("node-" + node), 1, WebCatalog.UNKNOWN, List.of());
    }

    /** Its node may have no publisher. */
    private void startGateway() {
        reports = new WebReports();
        fetches = new CatalogFetches(new NodeId("node-" + random.nextInt(2 * published.size())), reports);
        list();
    }

    private void list() {
        Set<ActorRef<Command>> all = published.stream().map(WebReport::publisher).collect(Collectors.toSet());
        reports.list(all, all);
    }

    private WebCatalog nextCatalog() {
        return random.nextInt(10) == 0 ? new WebCatalog(catalog.controllerEpoch() + 1, 1, List.of(), Set.of())
                : new WebCatalog(catalog.controllerEpoch(), catalog.version() + 1, List.of(), Set.of());
    }

    private void changeCatalog() {
        WebCatalog next = nextCatalog();
        catalog = next;
        IntStream.range(0, published.size()).forEach(node -> send(() -> publish(node, next)));
    }

    private void publish(int node, WebCatalog assigned) {
        WebReport last = published.get(node);
        published.set(node, new WebReport(last.publisher(), last.node(), last.sequence() + 1,
                assigned.isNewerThan(last.catalog()) ? assigned : last.catalog(), List.of()));
        sendReport(node);
    }

    private void sendReport(int node) {
        WebReport report = node < oldNodes ? published.get(node) : published.get(node).withoutCatalog();
        send(() -> receive(report));
    }

    private void send(Runnable arrival) {
        if (random.nextDouble() >= lossRate) {
            network.add(new Delivery(nowMillis + random.nextInt(maxDelayMillis), arrival));
        }
    }

    private void receive(WebReport report) {
        catalogsReceived += report.catalog().equals(WebCatalog.UNKNOWN) ? 0 : 1;
        List<WebReport> before = List.copyOf(reports.all());
        reports.add(report);
        for (WebReport used : reports.all()) {
            assertFalse(used.catalogId().isNewerThan(reports.catalog().id()), "a report is ahead of the catalog");
            assertFalse(before.stream().anyMatch(old -> old.node().equals(used.node()) && old.sequence() > used.sequence()));
        }
        fetchIfDue();
    }

    private void fetchIfDue() {
        fetches.next(Duration.ofMillis(nowMillis).toNanos()).ifPresent(publisher -> {
            assertFalse(published.stream().limit(oldNodes).anyMatch(old -> old.publisher().equals(publisher)));
            send(() -> published.stream().filter(report -> report.publisher().equals(publisher))
                    .forEach(report -> send(() -> receive(report))));
        });
    }

    private void step() {
        nowMillis += STEP_MILLIS;
        while (!network.isEmpty() && network.peek().atMillis() <= nowMillis) {
            network.remove().action().run();
        }
        fetchIfDue();
        if (nowMillis % POLL_INTERVAL_MILLIS == 0) {
            IntStream.range(0, published.size())
                    .filter(node -> reports.sequenceOf(published.get(node).publisher()) != published.get(node).sequence())
                    .forEach(node -> send(() -> sendReport(node)));
        }
    }

    private void settle() {
        IntStream.range(0, SETTLE_MILLIS / STEP_MILLIS).forEach(step -> step());
        assertEquals(catalog, reports.catalog());
        assertEquals(published.stream().map(WebReport::withoutCatalog).collect(Collectors.toSet()), Set.copyOf(reports.all()));
    }
}
