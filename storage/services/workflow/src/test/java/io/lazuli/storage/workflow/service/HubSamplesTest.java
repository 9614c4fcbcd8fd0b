package io.lazuli.storage.workflow.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.service.Samples;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HubSamplesTest implements Samples {

    private final Map<String, Double> completed = new HashMap<>();

    /** The hubs have no region here, so a question to one of them would fail. */
    @Test
    void sleepingHubsAreNotAskedAndTheSmallOnesShareTheirSeries() {
        MemoryRowStore store = new MemoryRowStore();
        store.formatLevel().learn(FormatLevel.WORKFLOWS);
        ManualClock clock = new ManualClock(1_000);
        Hubs hubs = new Hubs(new Hubs.Needs(null, store, new HubDirectory(store, Runnable::run), null, null, () -> List.of(0),
                clock, Runnable::run, Seeds.random()));
        for (int count = 1; count <= 4; count++) {
            HubName name = new HubName("shop", "hub" + count);
            Blocking.await(hubs.create(name, 0));
            PartitionId partition = HubLocation.of("shop", Blocking.await(hubs.directory().find(name)).orElseThrow()).partition();
            Header header = Header.newBuilder().setPaused(count == 1).putCounts(Phase.RUNNING.code(), 1)
                    .putCounts(Phase.COMPLETED.code(), count).build();
            Blocking.await(store.commit(new RowBatch(partition, Blocking.await(store.claim(partition)).epoch(), List.of(
                    new RowOp.Put(HubRows.header(), header.toByteArray()),
                    new RowOp.Put(HubRows.mail(HubRows.LONG_MAIL, Long.MAX_VALUE, 1), new byte[0])))));
        }

        new HubSamples(new HubSurvey(hubs, clock), () -> true, 2).accept(this);

        assertEquals(Map.of("hub1", 1.0, "hub4", 4.0, "other", 5.0), completed);
    }

    @Override
    public void gauge(String name, String help, double value, String... labels) {
        if (List.of(labels).contains(Phase.COMPLETED.word())) {
            completed.put(labels[List.of(labels).indexOf("hub") + 1], value);
        }
    }

    @Override
    public void counter(String name, String help, double total, String... labels) {
        throw new AssertionError("hubs have no counters");
    }
}
