package io.lazuli.storage.workflow.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RoleBacklogsTest {

    private static final HubName HUB = HubName.ofDeployment("team", "shop");
    private static final HubReply.Overview OVERVIEW = new HubReply.Overview(false, 0, 0, 0, List.of(
            new HubReply.LaneView(true, "order", "", false, false, false, 400, 1),
            new HubReply.LaneView(true, "order", "", false, true, false, 5, 1),
            new HubReply.LaneView(false, "order.charge", "", false, false, true, 30, 1),
            new HubReply.LaneView(false, "orders.charge", "", false, false, true, 7, 1)));

    private final MemoryRowStore store = new MemoryRowStore();
    private final ManualClock clock = new ManualClock(1_000);
    private final Hubs hubs = new Hubs(new Hubs.Needs(null, store, new HubDirectory(store, Runnable::run), null, null,
            () -> List.of(0), clock, Runnable::run, Seeds.random()));
    private int asked;
    private final RoleBacklogs backlogs = new RoleBacklogs(hubs, hub -> {
        asked++;
        return CompletableFuture.completedStage(OVERVIEW);
    }, clock);

    @BeforeEach
    void createHub() {
        store.formatLevel().learn(FormatLevel.WORKFLOWS);
        Blocking.await(hubs.create(HUB, 0));
        put(HubRows.header(), Header.newBuilder().setLastNumber(1).build().toByteArray());
    }

    @Test
    void aRoleHasItsOwnEpisodesAndStepsButNoneThatIsHeldOrPaused() {
        put(HubRows.openEpisode("a"), OpenEpisode.newBuilder().setName("Order").build().toByteArray());
        put(HubRows.openEpisode("b"), OpenEpisode.newBuilder().setName("order").addHeldBy("code").build().toByteArray());
        put(HubRows.task("c", 0), OpenTask.newBuilder().setName("order.charge").build().toByteArray());
        put(HubRows.task("d", 0), OpenTask.newBuilder().setName("orders.charge").build().toByteArray());
        assertEquals(List.of(2L, 1L, 0L), List.of(count("order"), count("Orders"), count("mail")));
        assertEquals(0, Blocking.await(backlogs.of("other", "shop", "order")));

        put(HubRows.header(), Header.newBuilder().setPaused(true).build().toByteArray());
        assertEquals(0, count("order"));
        assertEquals(0, asked);
    }

    @Test
    void aHubIsWokenWhenItsTimerIsDueAndNotBefore() {
        put(HubRows.mail(HubRows.LONG_MAIL, clock.epochMillis() + 1, 1), new byte[0]);
        assertEquals(0, count("order"));
        assertEquals(0, asked);

        put(HubRows.mail(HubRows.LONG_MAIL, clock.epochMillis(), 2), new byte[0]);
        assertEquals(430, count("order"));
    }

    @Test
    void theWorkOfARoleIsFoundBehindMuchWorkOfAnother() {
        for (int i = 0; i <= RoleBacklogs.MAX_READ_ROWS; i++) {
            put(HubRows.task("a", i), OpenTask.newBuilder().setName("order.charge").build().toByteArray());
        }
        assertEquals(7, count("orders"));
    }

    @Test
    void theWorkOfARoleWithARuleIsUnservedOnlyAfterItsTimeToWake() {
        HubSurvey.HubObservation observation =
                new HubSurvey.HubObservation(HubLocation.of("team", Blocking.await(hubs.directory().find(HUB)).orElseThrow()),
                Header.getDefaultInstance(), OVERVIEW, 0);
        Map<String, List<String>> scaled = Map.of("shop", List.of("Order"));
        assertEquals(0, HubDiagnosis.withoutWaking(observation, scaled, HubDiagnosis.WAKING_MILLIS).unserved().size());
        assertEquals(1, HubDiagnosis.withoutWaking(observation, scaled, HubDiagnosis.WAKING_MILLIS + 1).unserved().size());
        assertEquals(1, HubDiagnosis.withoutWaking(observation, Map.of(), 1).unserved().size());
    }

    private long count(String role) {
        return Blocking.await(backlogs.of("team", "shop", role));
    }

    private void put(byte[] key, byte[] value) {
        PartitionId partition = HubLocation.of("team", Blocking.await(hubs.directory().find(HUB)).orElseThrow()).partition();
        Blocking.await(store.commit(
                new RowBatch(partition, Blocking.await(store.claim(partition)).epoch(), List.of(new RowOp.Put(key, value)))));
    }
}
