package io.lazuli.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.monitor.VisibleMetrics;
import io.lazuli.api.storage.PartitionApi;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What callers see of lists, live events and metrics. */
class ViewTest {

    private static final Map<Resource, String> OWNERS = Map.of(
            Resource.deployment("cart"), "shop", Resource.account("photos"), "shop", Resource.account("other"), "shop",
            Resource.deployment("ledger"), "bank", Resource.account("loans"), "bank");
    private static final Caller TEAM = new Granted(Permission.READ, Resource.project("shop"));
    private static final View SHOP = new View(TEAM, Optional.empty(), OWNERS);

    @Test
    void aNameWithoutAProjectIsSeenOnlyFromTheCloud() {
        Resource unknown = Resource.deployment("new");

        assertFalse(SHOP.sees(unknown));
        assertFalse(new View(new Granted(Permission.OWN, unknown), Optional.empty(), OWNERS).sees(unknown));
        assertTrue(View.ALL.sees(unknown));
    }

    @Test
    void aNamedProjectNarrowsAndNeverWidens() {
        assertFalse(new View(Caller.ADMIN, Optional.of("shop"), OWNERS).sees(Resource.deployment("ledger")));
        assertFalse(new View(TEAM, Optional.of("bank"), OWNERS).sees(Resource.deployment("ledger")));
        assertTrue(new View(TEAM, Optional.of("shop"), OWNERS).sees(Resource.deployment("cart")));
    }

    @Test
    void aTeamLearnsOfNodesOnlyWhereItsClientsConnectAndNeedsNoStoreForThat() {
        RouteTable routes = new RouteTable();
        routes.findOwnersBy(() -> CompletableFuture.failedStage(new IllegalStateException("no majority")));
        StatusApi.Status all = new StatusApi.Status("c", "production", true, List.of(
                new StatusApi.Node("a", 7, "up", List.of("edge", "storage"), "rack", 1,
                        Map.of("blob", "http://a:1", "raft", "a:2"), List.of("ledger is too large"), null),
                new StatusApi.Node("b", 8, "up", List.of("compute"), "rack", 1, Map.of(), List.of(), null)),
                List.of(new StatusApi.Group(0, "a", 1, 2, List.of())), List.of("1 of 3 copies"),
                Placement.UNKNOWN);
        StatusApi.Node edge =
                new StatusApi.Node("a", 0, "up", List.of("edge"), "", 0, Map.of("blob", "http://a:1"), List.of(), null);

        assertEquals(Optional.of(new StatusApi.Status("c", "production", true, List.of(edge), List.of(), List.of(), null)),
                routes.visible(all, TEAM, Optional.empty()).toCompletableFuture().join());
        assertEquals(Optional.of(all), routes.visible(all, Caller.ADMIN, Optional.of("shop")).toCompletableFuture().join());
    }

    @Test
    void aLiveEventWithoutAFilterReachesNoTeam() {
        assertEquals(Optional.empty(),
                new RouteTable().visible(new Empty(), TEAM, Optional.empty()).toCompletableFuture().join());
    }

    @Test
    void theBoundsOfRangesAreForOperators() {
        PartitionApi.Ranges all = new PartitionApi.Ranges(List.of(range("photos", "ada"), range("loans", "bob")), null);
        View operator = new View(new Granted(Permission.OPERATE, Resource.account("photos")), Optional.empty(), OWNERS);

        assertEquals(List.of(range("photos", "…")), all.visibleIn(SHOP).ranges());
        assertEquals(List.of(range("photos", "ada")), all.visibleIn(operator).ranges());
    }

    @Test
    void aTeamScrapesItsOwnSeriesWithTheirHelpAndNotTheSumOfTheRest() {
        String text = """
                # HELP up Is up
                # TYPE up gauge
                up 1
                # HELP requests Counts
                # TYPE requests counter
                requests{account="loans"} 1
                requests{account="other"} 2
                requests{account="photos"} 3
                # TYPE instances gauge
                instances{deployment="cart",role="web"} 4
                instances{deployment="ledger",role="web"} 5
                # TYPE raft gauge
                raft{group="0"} 6
                """;

        assertEquals("""
                # HELP requests Counts
                # TYPE requests counter
                requests{account="photos"} 3
                # TYPE instances gauge
                instances{deployment="cart",role="web"} 4
                """, VisibleMetrics.visibleIn(SHOP, text));
        assertEquals(text, VisibleMetrics.visibleIn(View.ALL, text));
    }

    @Test
    void noValueOfALabelPassesForALabel() {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        List<String> pieces = List.of("\\\"", "\\\\", ",", "{", "}", "account=", "photos", "loans", " ", "\\n", "#");
        for (int round = 0; round < 500; round++) {
            StringBuilder value = new StringBuilder();
            random.ints(random.nextInt(12), 0, pieces.size()).forEach(piece -> value.append(pieces.get(piece)));
            String own = "m{a=\"" + value + "\",account=\"photos\"} 1\n";
            String others = "m{a=\"" + value + "\",account=\"loans\"} 1\nm{a=\"" + value + "\"} 1\n";

            assertEquals(own, VisibleMetrics.visibleIn(SHOP, own + others), "seed " + seed);
        }
    }

    private static PartitionApi.KeyRange range(String account, String high) {
        return new PartitionApi.KeyRange(account, "t", "p", "", high, 0, "a", "live", 1, 2, 0, 0);
    }

    private record Granted(Permission held, Resource scope) implements Caller {

        @Override
        public String principal() {
            return "token/test";
        }

        @Override
        public boolean may(Permission needed, Resource resource, String project) {
            return held.includes(needed) && (scope.equals(resource) || scope.equals(Resource.project(project)));
        }

        @Override
        public boolean mayAnywhere(Permission needed) {
            return held.includes(needed);
        }
    }
}
