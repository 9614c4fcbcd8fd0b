package io.lazuli.systemtest.workflows;

import static io.lazuli.systemtest.workflows.RawHub.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.monitor.HubFacts;
import io.lazuli.fabric.api.Backlogs;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.client.Selection;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TaskRequest;
import io.lazuli.storage.workflow.proto.Timer;
import io.lazuli.storage.workflow.proto.WorkFilter;
import io.lazuli.storage.workflow.proto.WorkFilters;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator does with hubs: backups, retention, bills, metrics and the doctor. Each test has hubs of its own. */
@Tag(Area.WORKFLOWS)
class HubOperationsTest {

    private static final Duration RETENTION = Duration.ofDays(30);
    private static final String MEBIBYTE = "x".repeat(1 << 20);
    private static final String COUNTER = "@counter@Zoë";
    private static final int STREAMS_HISTORY = 1;

    @AutoClose
    private static TestCloud cloud;
    private static volatile ServiceContext node;

    private static final class Insider implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("insider");
        }

        @Override
        public void start(ServiceContext context) {
            node = context;
        }
    }

    @BeforeAll
    static void start() {
        cloud = TestCloud.startWith(() -> List.of(new Insider()), 1, "lazuli.workflow.upkeep-interval = 100ms");
    }

    @Test
    void aRestoredHubIsPausedAndThenGoesOnFromTheMomentOfItsBackup(@TempDir Path backups) {
        String place = backups.toString();
        try (RawHub hub = connect("saved")) {
            RawHub.Worker worker = hub.work();
            hub.start("große/Bestellung 1", "order");
            hub.answer(worker.next(), task(0, "charge", MEBIBYTE), task(1, "ship", MEBIBYTE), timer(2, Duration.ofDays(1)));
            hub.complete(worker.next(), "done");
            WorkItem unfinished = nextOf(worker, WorkItem::hasTask);
            worker.close();
            List<Event> history = hub.history("große/Bestellung 1", false);
            List<Event> stored = Blocking.await(client("saved").history("große/Bestellung 1")).orElseThrow().past();

            cloud.command("backup", place);
            assertTrue(cloud.command("backup", place, "--json").json().findPath("reusedBytes").asLong() > 0);
            cloud.command("backup", "verify", place);
            hub.terminate("große/Bestellung 1");
            hub.start("later", "order");
            assertTrue(cloud.run("restore", place, "--hub", "saved").error().contains("hub " + Cloud.ACCOUNT + "/saved"));
            String said = cloud.command("restore", place, "--hub", "Saved", "--replace").text();

            assertEquals(history, hub.history("große/Bestellung 1", false));
            assertFalse(hub.get("later").getExists());
            hub.complete(unfinished, "of the replaced hub");
            RawHub.Worker next = hub.work();
            Await.until("the paused hub has its worker", () -> Blocking.await(client("saved").overview()).workers() == 1);
            assertTrue(Blocking.await(client("saved").openWork("große/Bestellung 1")).items().stream()
                    .allMatch(work -> work.deliveries() == 0));
            assertTrue(metrics().contains(series("workflow_hub_paused", "saved") + " 1.0"));

            cloud.command(said.substring(said.indexOf("workflow hub resume")).strip().split(" "));
            TaskRequest repeated = nextOf(next, WorkItem::hasTask).getTask();
            assertTrue(unfinished.getTask().equals(repeated), "only the activity without a result is repeated");
            hub.terminate("große/Bestellung 1");

            cloud.command("restore", place, "--account", Cloud.ACCOUNT, "--as", "copy");
            assertEquals(stored, Blocking.await(hubs().client(new HubName("copy", "saved")).history("große/Bestellung 1"))
                    .orElseThrow().past());
        }
    }

    @Test
    void theStateLockAndWaitersOfADurableEntityGoOnAfterARestore(@TempDir Path backups) {
        try (RawHub hub = connect("bank")) {
            RawCounters counters = new RawCounters(hub);
            lockWithWaiters(counters, "bank");
            counters.signal(COUNTER, node.clock().epochMillis() + Duration.ofDays(1).toMillis());
            Header before = Blocking.await(client("bank").header());
            cloud.command("backup", backups.toString(), "--account", Cloud.ACCOUNT);
            hub.terminate("holder");

            cloud.command("restore", backups.toString(), "--hub", "bank", "--replace");
            assertEquals("1", counters.state(COUNTER));
            assertEquals(before.getEntities(), Blocking.await(client("bank").header()).getEntities());
            cloud.command("workflow", "hub", "resume", "bank");

            RawHub.Worker worker = counters.work();
            for (int workflows = 1; workflows <= 2; workflows++) {
                counters.run(worker.next());
                Stream.generate(worker::next).limit(workflows).forEach(episode -> {
                    Event last = episode.getEpisode().getFreshList().getLast();
                    hub.answer(episode,
                            RawHub.end(last.hasLockGranted() ? "granted" : last.getEntityCompleted().getResult().getValue()));
                });
            }
            assertEquals(List.of("2", "3", "granted"),
                    Stream.of("holder", "caller", "next").map(id -> hub.finished(id).getOutput().getValue()).toList());
            pass(Duration.ofDays(1));
            counters.run(worker.next());
            assertEquals("4", counters.state(COUNTER));
        }
    }

    @Test
    void retentionRemovesNoDurableEntityAndAHubWithOnlyThoseIsWatched() {
        try (RawHub hub = connect("lasting")) {
            RawCounters counters = new RawCounters(hub);
            lockWithWaiters(counters, "lasting");
            pass(Duration.ofMinutes(15));
            String doctor = cloud.run("doctor", "--json").text();
            assertTrue(doctor.contains("'holder' has locked the durable entity '" + COUNTER)
                    && doctor.contains("waiting: 2 operations and 1 lock request"), doctor);
            assertTrue(metrics().contains(series("workflow_entities_locked", "lasting") + " 1.0"));
            Stream.of("next", "caller", "holder").forEach(hub::terminate);

            pass(RETENTION.plusDays(1));

            assertFalse(hub.get("holder").getExists());
            assertEquals("1", counters.state(COUNTER));
            assertTrue(cloud.run("doctor", "--json").text().contains("lasting serves the durable entity '@counter'"));
            String metrics = metrics();
            Map.of("entities", 1, "entities_locked", 0, "entity_waiting_operations", 2, "entity_operations_total", 1,
                    "entity_failed_signals_total", 0, "unserved_work", 1).forEach((name, value) ->
                    assertTrue(metrics.contains(series("workflow_" + name, "lasting") + " " + value + ".0"), name));
        }
        Blocking.await(hubs().delete(new HubName(Cloud.ACCOUNT, "lasting")));
    }

    /** The counter is at 1. The calls of "holder" and "caller" wait, and the lock request of "next". No worker is left. */
    private static void lockWithWaiters(RawCounters counters, String name) {
        RawHub hub = counters.hub();
        try (RawHub.Worker worker = counters.work()) {
            counters.signal(COUNTER, 0);
            counters.run(worker.next());
            hub.start("holder", "flow");
            hub.answer(worker.next(), RawCounters.lock(0, COUNTER));
            WorkItem granted = worker.next();
            hub.start("caller", "flow");
            hub.answer(worker.next(), RawCounters.call(0, COUNTER));
            hub.start("next", "flow");
            hub.answer(worker.next(), RawCounters.lock(0, COUNTER));
            hub.answer(granted, RawCounters.call(1, COUNTER));
            assertTrue(worker.next().hasBatch());
        }
        Await.until("the worker is gone", () -> Blocking.await(client(name).overview()).workers() == 0);
    }

    @Test
    void aRestoredHubHasItsSettingsAndIsSearchedAtOnce(@TempDir Path backups) {
        cloud.command("workflow", "hub", "create", "tuned", "--step-timeout", "90s", "--max-item-mib", "8");
        cloud.command("workflow", "start", "order", "--hub", "tuned", "--id", "tagged", "--tag", "shop=north");
        cloud.command("workflow", "start", "order", "--hub", "tuned", "--id", "plain");
        cloud.command("backup", backups.toString(), "--account", Cloud.ACCOUNT);
        Blocking.await(hubs().delete(new HubName(Cloud.ACCOUNT, "tuned")));
        cloud.command("restore", backups.toString(), "--hub", "tuned");
        Selection tagged = new Selection(
                Selection.ALL.phases(), 0, Selection.END_OF_TIME, "", "Order", Map.of("shop", "north"), Optional.empty());
        Supplier<List<String>> found = () -> Blocking.await(client("tuned").list(tagged, true, 9, "", false)).values().stream()
                .map(one -> one.head().getId()).toList();

        assertEquals(List.of("tagged"), found.get());
        Await.until("the search has made the hub build its index", () -> Blocking.await(client("tuned").header()).getIndexed());
        assertEquals(List.of("tagged"), found.get());
        assertTrue(cloud.command("workflow", "hub", "list").text().contains("step timeout 90s, items up to 8 MiB"));
        Blocking.await(hubs().delete(new HubName(Cloud.ACCOUNT, "tuned")));
    }

    @Test
    void theBackupOfAnAccountWithoutHubsDoesNotNameTheirKind(@TempDir Path backups) throws IOException {
        Blocking.await(hubs().create(new HubName(Cloud.ACCOUNT, "elsewhere"), 0));
        cloud.command("account", "create", "plain");

        cloud.command("backup", backups.toString(), "--account", "plain");

        try (Stream<Path> manifests = Files.list(backups.resolve("generations"))) {
            assertFalse(Files.readString(manifests.findAny().orElseThrow()).contains("HUB"));
        }
    }

    @Test
    void theHubOfADeploymentIsRestoredAndLeftOutWithIt(@TempDir Path backups) {
        HubName name = HubName.ofDeployment(Cloud.ACCOUNT, "counter");
        cloud.command("deploy", "word-count", "--name", "counter");
        Blocking.await(hubs().creatingClient(name).start("one", Started.newBuilder().setName("flow").build(), List.of()));
        cloud.command("backup", backups.toString());
        Blocking.await(hubs().client(name).start("two", Started.newBuilder().setName("flow").build(), List.of()));
        for (List<String> withoutHub : List.of(List.of("--except", "hub:" + name),
                List.of("--except", "account:" + Cloud.ACCOUNT),
                List.of("--deployment", "counter", "--account", Cloud.ACCOUNT, "--as", "other"))) {
            String refusal = cloud.run(Stream.concat(Stream.of("restore", backups.toString(), "--replace"), withoutHub.stream())
                    .toArray(String[]::new)).error();
            assertTrue(refusal.contains("would delete it") && refusal.contains("--except deployment:counter"), refusal);
        }
        assertTrue(Blocking.await(hubs().client(name).get("two", false)).isPresent());
        String said = cloud.command("restore", backups.toString(), "--deployment", "counter", "--replace").text();
        assertTrue(said.contains("lazuli workflow hub resume --deployment counter"), said);
        cloud.command("rm", "counter");
        Await.until("the hub is gone", () -> Blocking.await(hubs().directory().find(name)).isEmpty());

        assertTrue(cloud.run("restore", backups.toString(), "--hub", name.name(), "--except", "deployment:counter")
                .status() != 0);
        assertEquals(Optional.empty(), Blocking.await(hubs().directory().find(name)));
        Await.until("the name is free", () -> cloud.run("restore", backups.toString(), "--deployment", "counter").status() == 0);

        assertTrue(Blocking.await(hubs().client(name).get("one", false)).isPresent());
        assertTrue(Blocking.await(hubs().client(name).header()).getPaused());

        cloud.command("rm", "counter", "--keep-state");
        cloud.command("backup", backups.toString());
        Blocking.await(hubs().delete(name));
        cloud.command("restore", backups.toString(), "--deployment", "counter");
        assertTrue(Blocking.await(hubs().client(name).get("one", false)).isPresent());
        Blocking.await(hubs().delete(name));
    }

    @Test
    void aBackupHoldsAnUnknownAccountThatHasOnlyAHub(@TempDir Path backups) {
        HubName name = new HubName("forgotten", "only");
        Blocking.await(hubs().create(name, 0));
        cloud.command("backup", backups.toString());
        Blocking.await(hubs().delete(name));

        cloud.command("restore", backups.toString(), "--account", name.account());

        assertEquals("{\"names\":[\"only\"]}",
                cloud.http("node-1", "GET", "/api/v1/accounts/forgotten/hub-names", "").body().strip());
        Blocking.await(hubs().delete(name));
    }

    @Test
    void retentionCountsNeitherAWrongClockNorAPause(@TempDir Path backups) {
        Blocking.await(hubs().create(new HubName(Cloud.ACCOUNT, "brief"), Duration.ofDays(1).toMillis()));
        try (RawHub brief = connect("brief"); RawHub usual = connect("usual"); RawHub restored = connect("restored")) {
            for (RawHub hub : List.of(brief, usual, restored)) {
                hub.start("open", "flow");
                hub.start("ended", "flow");
                hub.terminate("ended");
            }
            cloud.command("backup", backups.toString(), "--account", Cloud.ACCOUNT);
            cloud.command("restore", backups.toString(), "--hub", "restored", "--replace");

            RawHub.Worker worker = usual.work();
            usual.answer(worker.next(), timer(0, Duration.ofDays(200)));
            Instant today = Instant.ofEpochMilli(cloud.clock("node-1").epochMillis());
            setDate(today.plus(Duration.ofDays(365)));
            awaitUpkeep();
            cloud.command("workflow", "purge", "--hub", "brief", "--older-than", "100d");
            assertTrue(brief.get("ended").getExists());
            assertEquals(List.of(), Blocking.await(client("usual").history("open")).orElseThrow().inbox(), "no timer has fired");
            setDate(today);

            pass(Duration.ofDays(2));
            assertFalse(brief.get("ended").getExists());
            assertTrue(usual.get("ended").getExists());
            pass(RETENTION);
            assertFalse(usual.get("ended").getExists());
            assertTrue(usual.get("open").getExists());

            assertTrue(Blocking.await(client("restored").resumeHub()));
            pass(RETENTION.minusDays(1));
            assertTrue(restored.get("ended").getExists());
            pass(Duration.ofDays(1));
            assertFalse(restored.get("ended").getExists());
            assertEquals(List.of(), usage("delete"), "retention is free");
        }
    }

    @Test
    void actionsAndStoredBytesAreOnTheBillAndCanGetPrices(@TempDir Path files) throws IOException {
        try (RawHub hub = connect("billed")) {
            hub.start("one", "flow");
            hub.signal("one", "big", MEBIBYTE);
            hub.terminate("one");
        }
        Await.until("both are counted", () -> {
            cloud.advance(Duration.ofMinutes(1));
            return !usage("write").isEmpty() && !usage("").isEmpty();
        });
        cloud.command("prices", "set", Files.writeString(files.resolve("prices"),
                "currency USD\ntransactions/workflow/write 1 per request\nstorage/workflow 1 per GiB-month\n").toString());
        assertTrue(cloud.command("bill", "--json").json().findValuesAsText("item").contains("transactions/workflow/write"));
    }

    @Test
    void doctorAndMetricsTellOfWorkflowsThatDoNotGoOn() throws IOException {
        try (RawHub hub = connect("sick")) {
            RawHub.Worker worker = hub.work(WorkRequest.newBuilder().addCapabilities(STREAMS_HISTORY)
                    .setFilters(WorkFilters.newBuilder().addWorkflows(WorkFilter.newBuilder().setName("flow"))));
            hub.start("long", "flow");
            for (int step = 0; step < 16; step += 4) {
                hub.answer(worker.next(), IntStream.range(step, step + 4).mapToObj(id -> task(id, "nobody knows", MEBIBYTE))
                        .toArray(Action[]::new));
                assertEquals(Status.RUNNING, hub.get("long").getState().getStatus());
                hub.signal("long", "more", "");
            }
            hub.answer(worker.next());
            hub.start("changed", "flow");
            Blocking.await(client("sick").completions().hold(worker.next().getToken(), "step 0 was charge", "", () -> true));

            Output doctor = cloud.run("doctor", "--json");
            String problems = String.join("\n", doctor.json().findValuesAsText("problem"));
            for (String words : List.of("sick holds 1 workflow; 'changed': step 0 was charge",
                    "sick serves the activity 'nobody knows'; open: 16", "the history of 'long' in the hub")) {
                assertTrue(problems.contains(words), doctor.text());
            }
            assertTrue(doctor.text().contains("continue-as-new"));

            String metrics = metrics();
            for (String line : List.of(series("workflow_unserved_work", "sick") + " 16.0",
                    series("workflow_workers", "sick") + " 1.0", "hub=\"sick\",status=\"Held\"} 1.0")) {
                assertTrue(metrics.contains(line), line);
            }
            new RawCounters(hub).signal(COUNTER, 0);
            String withEntities = metrics();
            assertFalse(metrics.contains(series("workflow_entities", "sick")));
            Path monitoring = Path.of("../../conf/monitoring");
            Pattern.compile("lazuli_workflow\\w+").matcher(Files.readString(monitoring.resolve("dashboard.json"))
                    + Files.readString(monitoring.resolve("alerts.yml"))).results()
                    .forEach(metric -> assertTrue(withEntities.contains("\n" + metric.group() + "{"), metric.group()));

            hub.terminate("long");
            assertFalse(((HubFacts) node.all(Hooks.DiagnosisTopic.class).stream()
                    .filter(topic -> topic.name().equals(HubFacts.TOPIC))
                    .findAny().orElseThrow().answer().get()).toString().contains("LongHistory"));
        }
        Blocking.await(hubs().delete(new HubName(Cloud.ACCOUNT, "sick")));
    }

    private static Hubs hubs() {
        return node.require(Hubs.class);
    }

    private static HubClient client(String hub) {
        return hubs().client(new HubName(Cloud.ACCOUNT, hub));
    }

    @Test
    void theBacklogOfARoleIsKnownWithoutAWorkerAndATimerAddsToIt() {
        Backlogs backlogs = node.require(Backlogs.class);
        LongSupplier open = () -> Blocking.await(backlogs.openWork(Tenancy.DEFAULT, "idle", "order"));
        assertEquals(0, open.getAsLong());
        Blocking.await(hubs().create(HubName.ofDeployment(Cloud.ACCOUNT, "idle"), 0));
        try (RawHub hub = connect("deployment-idle")) {
            hub.start("sleeper", "order");
            assertEquals(1, open.getAsLong());
            RawHub.Worker worker = hub.work();
            hub.answer(worker.next(), timer(0, Duration.ofDays(1)));
            worker.close();
            assertEquals(0, open.getAsLong());
            pass(Duration.ofDays(1));
            Await.until("the timer has made work", () -> open.getAsLong() == 1);
            hub.terminate("sleeper");
            assertEquals(0, open.getAsLong());
        }
        Blocking.await(hubs().delete(HubName.ofDeployment(Cloud.ACCOUNT, "idle")));

        assertEquals(new Backlogs.QueueLoad(false, 0), Blocking.await(backlogs.queue(Tenancy.DEFAULT, "pictures")));
        cloud.command("queue", "create", "pictures");
        cloud.command("queue", "put", "pictures", "one");
        assertEquals(new Backlogs.QueueLoad(true, 1), Blocking.await(backlogs.queue(Tenancy.DEFAULT, "pictures")));
    }

    private static RawHub connect(String hub) {
        return new RawHub(cloud.workflowEndpoint("node-1"), hub);
    }

    private static WorkItem nextOf(RawHub.Worker worker, Predicate<WorkItem> wanted) {
        return Stream.generate(worker::next).filter(wanted).findFirst().orElseThrow();
    }

    private static Action timer(int id, Duration delay) {
        return Action.newBuilder().setId(id)
                .setTimer(Timer.newBuilder().setFireAt(Events.timestamp(node.clock().epochMillis() + delay.toMillis()))).build();
    }

    private static String metrics() {
        return cloud.http("node-1", "GET", "/metrics", "").body();
    }

    private static String series(String metric, String hub) {
        return "lazuli_" + metric + "{account=\"" + Cloud.ACCOUNT + "\",hub=\"" + hub + "\"}";
    }

    /** This month's lines of workflows with that variant. */
    private static List<JsonNode> usage(String variant) {
        return cloud.command("usage", "--json").json().findParents("resource").stream().filter(
                line -> line.path("resource").asText().equals("workflow") && line.path("variant").asText().equals(variant))
                .toList();
    }

    private static void setDate(Instant date) {
        cloud.clock("node-1").set(date);
        Await.until("the node has the date", () -> Math.abs(node.clock().epochMillis() - date.toEpochMilli()) < 3_600_000);
    }

    private static void pass(Duration time) {
        cloud.advance(time);
        Await.until("the date is believed", () -> node.clock().epochMillis() - node.clock().settledMillis() < 3_600_000);
        awaitUpkeep();
    }

    /** A run ends by sweeping partitions without an entry. So a whole run lies between the first and the third that it finds. */
    private static void awaitUpkeep() {
        PartitionId stray = new HubLocation(new HubName(Cloud.ACCOUNT, "stray"), 0, 1).partition();
        for (int run = 0; run < 3; run++) {
            long epoch = Blocking.await(node.rows().claim(stray)).epoch();
            Blocking.await(node.rows().commit(new RowBatch(stray, epoch, List.of(new RowOp.Put(HubRows.header(), new byte[0])))));
            Await.until("it is swept",
                    () -> Blocking.await(node.rows().get(stray, HubRows.header(), ReadPoint.latest())).isEmpty());
        }
    }
}
