package io.lazuli.cli.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.monitor.HubFacts;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class HubRulesTest {

    private final Diagnosis diagnosis = new Diagnosis();

    @Test
    void aCloudWithoutHubsGetsNoLine() {
        new HubRules().judge(new HubFacts(0, 0, 0, List.of()), diagnosis);

        assertEquals(new Diagnosis().text(), diagnosis.text());
    }

    @Test
    void theFactsOfAnEarlierVersionHaveNoEntities() {
        assertEquals(List.of(), new HubFacts.Hub("shop", "a", true, 0, List.of(), List.of(), List.of(), null).stuckEntities());
    }

    @Test
    void eachFindingIsAWarningThatSaysWhatToDo() {
        HubFacts.Hub hub = new HubFacts.Hub("shop", "orders", true, 7, List.of(new HubFacts.Held("a", "step 2\nFAILURE")),
                List.of(new HubFacts.Unserved(true, "order", "2", true, 3, false),
                        new HubFacts.Unserved(true, "@cart", "", false, 4, true)),
                List.of(new HubFacts.LongHistory("loop", 30_000, 50_000, 3L << 20, 32L << 20)),
                List.of(new HubFacts.StuckEntity("@account@a", 10_000, 1, "transfer", 20, "Bug:\nno state", true)));

        new HubRules().judge(new HubFacts(50, 2, 4, List.of(hub)), diagnosis);

        for (String words : List.of("lazuli workflow hub resume orders --account shop", "holds 7 workflows; 'a': step 2 FAILURE",
                "serves the workflow 'order' in version '2' with a history of more than 4 MiB; open: 3",
                "30000 of 50000 events and 3 of 32 MiB", "continue-as-new", "hub create orders --account shop --max-item-mib",
                "serves the durable entity '@cart'; ids with operations: 4", "entity list --locked --hub orders --account shop",
                "'transfer' has locked the durable entity '@account@a' in the hub shop/orders for 20 minutes",
                "Bug: no state; waiting: 10000 operations", "in the hub shop/orders is full",
                "3 more hubs", "2 hubs could not be read")) {
            assertTrue(diagnosis.text().contains(words), diagnosis.text());
        }
        assertEquals(Finding.Severity.WARNING.exitCode(), diagnosis.exitCode());
    }
}
