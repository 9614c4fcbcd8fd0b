package io.lazuli.storage.workflow.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class CompletionsTest {

    /** A hub takes any command for an entity as proof of the level. */
    @Test
    void theAnswerToABatchReachesNoHubBeforeTheUpgradeHasEnded() {
        MemoryRowStore store = new MemoryRowStore() {
            @Override
            public FormatLevel formatLevel() {
                return FormatLevel.at(FormatLevel.DURABLE_ENTITIES - 1);
            }
        };
        ManualClock clock = new ManualClock(1_000);
        Hubs hubs = new Hubs(new Hubs.Needs(null, store, new HubDirectory(store, Runnable::run), null, null, () -> List.of(0),
                clock, Runnable::run, Seeds.random()));
        String token = new WorkToken(1, 1, 1, 0, WorkToken.EPISODE, "@log@a").toString();

        CompletionStage<Void> sent = hubs.client(new HubName("shop", "orders")).completions()
                .complete(BatchAnswer.newBuilder().setToken(token).build(), () -> true);
        clock.advanceMillis(Retries.PATIENCE.toMillis());

        assertEquals(Reason.NODES_TOO_OLD, assertThrows(WorkflowException.class, () -> Blocking.await(sent)).reason());
    }
}
