package io.lazuli.meter.budget;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.Resource;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.meter.MemoryCloud;
import io.lazuli.meter.UsageRow;
import io.lazuli.meter.bill.Audience;
import io.lazuli.meter.bill.Bill;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Grouping;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.project.OwnershipHistory;
import io.lazuli.meter.project.Payer;
import io.lazuli.meter.project.Payers;
import io.lazuli.meter.project.Tenure;
import io.lazuli.meter.project.TenureStore;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.testsupport.TestSeed;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whose bill usage is on, and what the budget of a project reaches. A request costs one dollar. */
class ProjectBillsTest implements Projects, Deployments {

    private static final YearMonth NOVEMBER = YearMonth.of(2026, 11);

    private final MemoryCloud cloud = new MemoryCloud();
    private final Map<String, Long> created = new HashMap<>(Map.of("default", 0L, "shop", 1L, "wiki", 2L));
    private final Map<Resource, String> owners = new HashMap<>();
    private final List<String> stopped = new ArrayList<>();
    private final TenureStore stored = new MemoryTenures();
    private final OwnershipHistory tenures = new OwnershipHistory(stored, () -> this, cloud, cloud.clock);
    private final Billing billing = new Billing(cloud, cloud, tenures, cloud.clock);
    private final Budgets budgets = new Budgets(billing, cloud);

    private record MemoryTenures(NavigableMap<String, List<Tenure>> all) implements TenureStore {

        MemoryTenures() {
            this(new TreeMap<>());
        }

        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public List<Tenure> of(String owner) {
            return all.getOrDefault(owner, List.of());
        }

        @Override
        public void update(String owner, UnaryOperator<List<Tenure>> change) {
            all.put(owner, change.apply(of(owner)));
        }
    }

    @BeforeEach
    void setPrices() {
        cloud.setTime("2026-11-02T10");
        cloud.clock.advanceMillis(1);
        billing.setPrices(LocalDate.of(2026, 11, 1), "currency USD\ntransactions 1 per request");
    }

    @Test
    void eachRequestIsOnTheBillOfTheProjectThatHadTheDeploymentThen() {
        Random random = new Random(TestSeed.get());
        Map<String, Integer> owed = new TreeMap<>();
        for (int step = 0; step < 100; step++) {
            String project = List.of("default", "shop", "wiki").get(random.nextInt(3));
            give("cart", project);
            int requests = 1 + random.nextInt(9);
            use("cart", requests);
            owed.merge("project/" + project, requests, Integer::sum);
            cloud.clock.advanceMillis(60_000L * (1 + random.nextInt(30)));
        }
        Collections.shuffle(cloud.rows, random);

        assertEquals(owed, totals());
        cloud.setTime("2026-12-05T00");
        billing.archive();
        cloud.rows.clear();
        assertEquals(owed, totals());
    }

    @Test
    void aNewProjectOfAnOldNameInheritsNoChargesAndNoTags() {
        give("cart", "shop");
        use("cart", 5);
        billing.tag(tenures.noted().holdingOf("deployment/cart"), List.of("team=old"), (before, after) -> { });
        created.put("shop", 99L);
        // No arrival is told, so the next reading notes it.
        assertEquals(Map.of("project/shop (removed)", 5), totals());
        use("cart", 2);

        assertEquals(Map.of("project/shop (removed)", 5, "project/shop", 2), totals());
        assertEquals(null, billing.tags().get(tenures.noted().holdingOf("deployment/cart")));
    }

    @Test
    void whatArrivesWhileItsProjectIsBeingCreatedIsThatProjectsFromTheStart() {
        give("cart", "fresh");
        created.put("fresh", 7L);
        use("cart", 3);

        assertEquals(Map.of("project/fresh", 3), totals());
    }

    @Test
    void aMoveTakesTagsAlongAndEndsTheForecastOfTheFormerProject() {
        billing.tag(Owner.deployment("cart"), List.of("team=a"));
        use("cart", 5);
        give("cart", "shop");
        billing.carryTags(Owner.deployment("cart"));

        assertEquals(Map.of("team", "a"), billing.tags().get(tenures.noted().holdingOf("deployment/cart")));
        assertEquals(5, bill().forecast().intValueExact());
    }

    @Test
    void theBudgetOfAProjectCountsAndStopsOnlyItsOwnWhateverTheTags() {
        for (String name : List.of("shop", "wiki")) {
            give(name, name);
            billing.tag(tenures.noted().holdingOf("deployment/" + name), List.of("team=x"), (before, after) -> { });
        }
        budgets.set("own", present ->
                new Budget(new Scope("team=x"), BigDecimal.TEN, "USD", List.of(), "", true, false, new Payer("shop", 1)));
        BudgetWatch watch = new BudgetWatch(budgets, this, null, new NodeWarnings(), () -> true, cloud.clock);

        use("wiki", 100);
        watch.check();
        assertEquals(List.of(), stopped);
        use("shop", 10);
        watch.check();
        assertEquals(List.of("shop"), stopped);

        budgets.forget(new Scope("project/wiki"));
        assertEquals(1, budgets.list().size());
        budgets.forget(new Scope("project/shop"));
        assertEquals(List.of(), budgets.list());
    }

    @Test
    void theTenuresOfABackupGoBeforeThoseOfItsRestore() {
        give("cart", "shop");
        use("cart", 5);
        var saved = stored.all().get("deployment/cart");
        cloud.clock.advanceMillis(86_400_000);
        TenureStore restored = new MemoryTenures();
        new OwnershipHistory(restored, () -> this, cloud, cloud.clock).current();

        restored.merge("deployment/cart", saved);
        restored.merge("deployment/cart", saved);

        assertEquals(stored.all(), restored.all());
    }

    private void give(String deployment, String project) {
        owners.put(Resource.deployment(deployment), project);
        tenures.note(Resource.deployment(deployment));
    }

    private void use(String deployment, int requests) {
        cloud.rows.add(new UsageRow(Instant.ofEpochMilli(cloud.clock.epochMillis()).truncatedTo(ChronoUnit.HOURS),
                new UsageKey(Owner.deployment(deployment), Meter.TRANSACTIONS, "gateway", ""), BigInteger.valueOf(requests)));
    }

    private Bill bill() {
        Payers payers = tenures.current();
        return billing.charges(NOVEMBER, payers).bill(Audience.ofAll(payers), Scope.ALL, new Grouping("", true));
    }

    private Map<String, Integer> totals() {
        return bill().groups().stream().collect(Collectors.toMap(Bill.Group::name, group -> group.total().intValueExact()));
    }

    @Override
    public CompletionStage<List<Project>> list() {
        return CompletableFuture.completedFuture(
                created.keySet().stream().map(name -> new Project(name, name, false, created.get(name))).toList());
    }

    @Override
    public CompletionStage<Optional<String>> of(Resource resource) {
        return CompletableFuture.completedFuture(Optional.ofNullable(owners.get(resource)));
    }

    @Override
    public CompletionStage<Ownership> ownership() {
        return CompletableFuture.completedFuture(new Ownership(owners));
    }

    @Override
    public Map<String, Scale> all() {
        return owners.keySet().stream().collect(Collectors.toMap(Resource::name, resource -> new Scale(1, Map.of("web", 1))));
    }

    @Override
    public boolean isUpdating(String deployment) {
        return false;
    }

    @Override
    public void scale(String deployment, Map<String, Integer> counts) {
        stopped.add(deployment);
    }

    @Override
    public Map<String, Boolean> holds() {
        return Map.of();
    }

    @Override
    public void hold(String deployment, boolean held) {
        throw new AssertionError("no deployment has a scale rule");
    }

    @Override
    public void stopRuns(String deployment) {}
}
