package io.lazuli.database.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.ApiException;
import io.lazuli.api.Download;
import io.lazuli.api.Resource;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.query.Queries;
import io.lazuli.database.report.Schedule.Fault;
import io.lazuli.kernel.ManualClock;
import io.lazuli.service.blobs.AccountBlobs;
import io.lazuli.service.documents.Documents;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Several nodes on documents and blobs in memory. The content and the ETag of a blob are the number of its query. */
class SchedulerTest implements Documents, AccountBlobs {

    private static final String LATEST = "sales/latest.csv";

    private final ManualClock clock = new ManualClock(ScheduleTest.START);
    private final Map<String, String> texts = new HashMap<>();
    private final Map<String, String> blobs = new TreeMap<>();
    private final Map<String, String> projects = new TreeMap<>(Map.of("shop", "blue", "twin", "blue"));
    private final Queue<Runnable> duringQuery = new ArrayDeque<>();
    private final Queue<Runnable> beforePut = new ArrayDeque<>();
    private boolean upgraded = true;
    private final ReportStore reportStore = new ReportStore(this, start -> List.copyOf(texts.keySet()),
            fake(Databases.class, (proxy, method, given) -> given == null ? databases()
                    : databases().stream().filter(one -> one.definition().name().equals(given[0])).findAny()), () -> upgraded);
    private int queries;
    private String cutOff = "";

    @Test
    void ofTwoNodesThatSeeADueTimeOneRunsIt() {
        schedule("shop");
        ReportSchedules seen = new ReportSchedules(reportStore.all());
        duringQuery.add(() -> node().begin(seen));
        node().begin(seen);
        node().begin(seen);
        assertEquals(Map.of("sales/2030-10-26T1200Z.csv", "1", LATEST, "1"), blobs);
        assertEquals(1, queries);
    }

    @Test
    void aNodeThatWakesUpAfterItsLeaseUndoesNothing() {
        schedule("shop");
        beforePut.add(() -> {
            clock.advanceMillis(Duration.ofHours(1).toMillis());
            look();
            assertEquals(Fault.LOST, fault("shop"));
            look();
        });
        look();
        assertEquals("2", blobs.get(LATEST));
        assertNull(fault("shop"));
    }

    @Test
    void aResultThatIsCutOffIsNotWritten() {
        schedule("shop");
        cutOff = "Too many rows.";
        look();
        assertEquals(Map.of(), blobs);
        assertEquals("its result is beyond a limit: Too many rows.",
                ReportViews.saved(reportStore.of("shop", Optional.empty()), "sales").schedule().failure());
    }

    @Test
    void anAccountThatLeavesDuringTheQueryGetsNothing() {
        schedule("shop");
        duringQuery.add(() -> reportStore.forget(Resource.account("blue"), clock.epochMillis()));
        look();
        clock.advanceMillis(Duration.ofDays(1).toMillis());
        look();
        assertEquals(Map.of(), blobs);
        assertEquals(Fault.ACCOUNT_LEFT, fault("shop"));
    }

    @Test
    void ofTwoSchedulesWithOneFolderOnlyOneWrites() {
        schedule("shop");
        schedule("twin");
        look();
        assertEquals(1, queries);
        assertEquals(Fault.CLASH, fault("twin"));
    }

    @Test
    void anotherProjectInheritsNothingEvenIfADeletionHasLeftTheBook() {
        schedule("shop");
        ReportCatalog ofBlue = reportStore.of("shop", Optional.empty());
        projects.put("shop", "green");
        look();
        assertEquals(0, queries);
        assertEquals(ReportCatalog.empty("shop", "green"), reportStore.of("shop", Optional.empty()));
        assertThrows(ApiException.class, () -> reportStore.change(ofBlue, ReportCatalog::cleared));

        reportStore.forget(Resource.project("blue"), 0);
        projects.put("shop", "blue");
        assertEquals(ofBlue.cleared(), reportStore.of("shop", Optional.empty()));
    }

    @Test
    void nothingIsStoredBeforeAllNodesAreUpgraded() {
        upgraded = false;
        assertEquals("NodesTooOld", assertThrows(ApiException.class, () -> schedule("shop")).code());
        reportStore.forget(Resource.database("shop"), 0);
        assertEquals(Map.of(), texts);
    }

    private void schedule(String database) {
        reportStore.change(reportStore.of(database, Optional.empty()),
                catalog -> catalog.with(ReportCatalogTest.report("sales", "select 1").with(ScheduleTest.schedule("@hourly"))));
    }

    private Fault fault(String database) {
        return reportStore.of(database, Optional.empty()).get("sales").schedule().outcome().fault();
    }

    private void look() {
        node().begin(new ReportSchedules(reportStore.all()));
    }

    private Scheduler node() {
        return new Scheduler(reportStore, fake(Queries.class, (proxy, method, given) -> {
            Download file = new Download(Integer.toString(++queries), "text/csv", null, 0, cutOff, () -> { });
            Optional.ofNullable(duringQuery.poll()).ifPresent(Runnable::run);
            return file;
        }), this, clock, Runnable::run);
    }

    private List<Databases.Entry> databases() {
        return projects.entrySet().stream().map(one -> new Databases.Entry(new Definition("id", 1, one.getKey(), one.getValue(),
                15, Definition.Life.LIVE, List.of(), "", Definition.NodeOrders.NONE), 0, 1)).toList();
    }

    private static <T> T fake(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    @Override
    public CompletionStage<Optional<String>> read(String name) {
        return CompletableFuture.completedStage(Optional.ofNullable(texts.get(name)));
    }

    @Override
    public CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        return CompletableFuture.completedStage(texts.compute(name, (same, text) -> change.apply(Optional.ofNullable(text))));
    }

    @Override
    public void create(Container container) {
        throw new AssertionError("a run makes no container");
    }

    @Override
    public Optional<String> etagOf(Container container, String blob) {
        return Optional.ofNullable(blobs.get(blob));
    }

    @Override
    public void put(Container container, String blob, Optional<String> etag, Download content) {
        Optional.ofNullable(beforePut.poll()).ifPresent(Runnable::run);
        if (!etag.equals(etagOf(container, blob))) {
            throw new ApiException(412, "ConditionNotMet", "it has changed");
        }
        blobs.put(blob, content.name());
    }
}
