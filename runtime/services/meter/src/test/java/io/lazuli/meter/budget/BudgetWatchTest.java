package io.lazuli.meter.budget;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.meter.MemoryCloud;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.MeterJson;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Scope;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.net.client.OutsideHosts;
import io.lazuli.net.client.Trust;
import io.lazuli.net.listen.Listeners;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The deployment "shop" costs 1 USD an hour. */
class BudgetWatchTest implements Deployments {
    private static final Map<String, Integer> RUNNING = Map.of("web", 3, "worker", 2);
    private static final Map<String, Integer> STOPPED = Map.of("web", 0, "worker", 0);

    private static final Vertx VERTX = Listeners.vertx();

    private final MemoryCloud cloud = new MemoryCloud();
    private final Billing billing = new Billing(cloud, cloud, cloud.clock);
    private final Budgets budgets = new Budgets(billing, cloud);
    private final NodeWarnings warnings = new NodeWarnings();
    private final Map<String, Integer> shop = new HashMap<>(RUNNING);
    private final Map<String, Boolean> holds = new HashMap<>();
    private final Set<String> runsStopped = new HashSet<>();
    private BudgetWatch watch = newWatch();
    private long createdAtMillis = 1;
    private boolean inCharge = true;
    private boolean answersAreLost;
    private boolean updating;

    @AfterAll
    static void endEventLoops() {
        VERTX.close().await();
    }

    @BeforeEach
    void use() {
        cloud.setTime("2026-11-01T10");
        billing.setPrices(LocalDate.parse("2026-11-01"), "currency USD\ninstances 1 per hour");
        billing.tag(Owner.deployment("shop"), List.of("team=shop"));
        cloud.use(new UsageKey(Owner.deployment("shop"), Meter.INSTANCES, "web", "128"), 3600, "2026-11-01", 32);
    }

    @Test
    void eachThresholdIsPostedUntilItIsConfirmedAndAgainInTheNextMonth() throws IOException {
        List<Integer> posted = new CopyOnWriteArrayList<>();
        HttpServer hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/secret", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            posted.add(MeterJson.read(body, BudgetStatus.class).reachedPercent());
            exchange.sendResponseHeaders(posted.size() == 1 ? 500 : 204, -1);
            exchange.close();
        });
        hook.start();
        try {
            set("b", 10, "http://127.0.0.1:" + hook.getAddress().getPort() + "/secret", false);
            assertEquals("", checkAt("2026-11-01T07"));
            checkAt("2026-11-01T08");
            String failed = checkAt("2026-11-01T08");
            assertTrue(failed.contains("HTTP status 500") && !failed.contains("secret"), failed);
            cloud.clock.advanceMillis(60_000);
            assertEquals("budget 'b' has reached 80% of 10 USD in 2026-11", checkAt("2026-11-01T09"));
            watch = newWatch();
            checkAt("2026-11-01T09");
            checkAt("2026-11-01T10");
            assertEquals(RUNNING, shop);
            assertEquals("", checkAt("2026-12-01T01"));
            checkAt("2026-12-01T08");
            assertEquals(List.of(80, 80, 100, 80), posted);
        } finally {
            hook.stop(0);
        }
    }

    @Test
    void aStoppedDeploymentStartsByResumingRaisingRemovingOrANewMonth() {
        for (Runnable release : List.<Runnable>of(() -> budgets.resume("b"), () -> set("b", 11, "", true),
                () -> budgets.remove("b"), () -> cloud.setTime("2026-12-01T00"))) {
            set("b", 9, "", true);
            set("b", 10, "", true);
            assertAfterCheck(STOPPED);
            release.run();
            assertAfterCheck(RUNNING);
        }
        assertEquals(Set.of("shop"), runsStopped);
    }

    @Test
    void rolesThatFollowARuleAreHeldAlsoAtZeroAndReleasedWithoutACount() {
        shop.clear();
        holds.putAll(Map.of("shop", false, "untagged", false));
        set("b", 10, "", true);
        assertAfterCheck(Map.of());
        assertEquals(Map.of("shop", true, "untagged", false), holds);
        watch = newWatch();
        budgets.remove("b");
        assertAfterCheck(Map.of());
        assertEquals(Map.of("shop", false, "untagged", false), holds);
    }

    @Test
    void aHoldThatNoBudgetKnowsOfIsReleased() {
        holds.put("shop", true);
        for (int check = 0; check < BudgetWatch.CHECKS_PER_HOLD_SWEEP; check++) {
            watch.check();
        }
        assertEquals(Map.of("shop", false), holds);
    }

    @Test
    void theCountsOutliveALostAnswerANewLeaderAndASecondBudget() {
        set("a", 5, "", true);
        set("b", 10, "", true);
        answersAreLost = true;
        assertAfterCheck(STOPPED);
        answersAreLost = false;
        watch = newWatch();
        budgets.resume("a");
        shop.put("web", 1);
        assertAfterCheck(STOPPED);
        budgets.resume("b");
        assertAfterCheck(Map.of("web", 1, "worker", 2));
    }

    @Test
    void storedCountsAreGivenBackOnlyToTheSameDeployment() {
        shop.putAll(STOPPED);
        for (long created : List.of(2L, 1L)) {
            createdAtMillis = created;
            cloud.documents.put("budgets", """
                    {"budgets":{"b":{"budget":{"scope":"","amount":"1","currency":"USD","warnAt":[100],"webhook":"","stop":true},
                    "month":"2026-11","notifiedPercent":0,"resumed":true}},
                    "stopped":{"shop":{"createdAtMillis":1,"counts":{"web":3,"worker":2,"gone":1}}}}""");
            assertAfterCheck(created == 1 ? RUNNING : STOPPED);
        }
    }

    @Test
    void aBudgetInAnotherCurrencyOnlyWarnsAndOnlyOnTheLeader() {
        set("b", 10, "", true);
        billing.setPrices(LocalDate.parse("2026-11-01"), "currency JPY\ninstances 150 per hour");
        assertAfterCheck(RUNNING);
        assertTrue(warnings.current().getFirst().contains("has no effect"));
        inCharge = false;
        assertEquals("", checkAt("2026-11-01T10"));
    }

    @Test
    void aStopWaitsForTheEndOfAnUpdate() {
        set("b", 10, "", true);
        updating = true;
        assertAfterCheck(RUNNING);
        assertEquals(Set.of(), runsStopped);
        updating = false;
        assertAfterCheck(STOPPED);
    }

    @Test
    void aScopeWithoutAValueIsRefusedForAStop() {
        List.of("", "team=", "team= ").forEach(text -> assertThrows(MeterException.class, new Scope(text)::requireValueForStop));
        List.of("deployment/shop", "team=shop", "team=a=").forEach(text -> new Scope(text).requireValueForStop());
    }

    @Test
    void resumingAndRemovingStartADeploymentWhileUsageCannotBeRead() {
        set("a", 5, "", true);
        set("b", 10, "", true);
        assertAfterCheck(STOPPED);
        cloud.usageIsAway = true;
        budgets.resume("a");
        assertThrows(RuntimeException.class, watch::check);
        assertEquals(STOPPED, shop);
        budgets.remove("b");
        assertThrows(RuntimeException.class, watch::check);
        assertEquals(RUNNING, shop);
    }

    private BudgetWatch newWatch() {
        return new BudgetWatch(budgets, this,
                new WebhookClient(new OutsideClient(VERTX, Trust.PUBLIC_ROOTS), OutsideHosts.PUBLIC),
                warnings, () -> inCharge, cloud.clock);
    }

    private void set(String name, int amount, String webhook, boolean stop) {
        budgets.set(name,
                present -> new Budget(new Scope("team=shop"), BigDecimal.valueOf(amount), "USD", List.of(80), webhook, stop));
    }

    private String checkAt(String hour) {
        cloud.setTime(hour);
        watch.check();
        return String.join("\n", warnings.current());
    }

    private void assertAfterCheck(Map<String, Integer> counts) {
        watch.check();
        assertEquals(counts, shop, warnings.current().toString());
    }

    @Override
    public Map<String, Scale> all() {
        return Map.of("shop", new Scale(createdAtMillis, Map.copyOf(shop)), "untagged", new Scale(1, RUNNING));
    }

    @Override
    public boolean isUpdating(String deployment) {
        return updating;
    }

    @Override
    public void scale(String deployment, Map<String, Integer> counts) {
        assertEquals("shop", deployment);
        shop.putAll(counts);
        if (answersAreLost) {
            throw new IllegalStateException("no answer");
        }
    }

    @Override
    public Map<String, Boolean> holds() {
        return Map.copyOf(holds);
    }

    @Override
    public void hold(String deployment, boolean held) {
        holds.put(deployment, held);
    }

    @Override
    public void stopRuns(String deployment) {
        runsStopped.add(deployment);
    }
}
