package io.lazuli.storage.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.client.Checks;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class EntityIdsTest {

    private static final List<String> PIECES =
            List.of("@", "@", "a", "B", "/", " ", "%", "\u00c4", "\u0130", "\ud83d\ude00", "\ud83d", "\0", "k".repeat(48));

    @Test
    void anyTextIsRefusedOrIsAnIdThatKeepsItsKeyInRowsAndTokens() {
        SplittableRandom random = Seeds.random();
        int accepted = 0;
        for (int round = 0; round < 20_000; round++) {
            String text = random.ints(random.nextInt(8), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
            try {
                String id = Checks.entityId(text);
                assertEquals(id, Checks.entityId(id));
                assertEquals(text.substring(text.indexOf('@', 1)), id.substring(EntityIds.markedName(id).length()));
                assertEquals(id, HubRows.idOf(EntityQueue.INBOX.key(id, round)));
                assertEquals(id, WorkToken.parse(new WorkToken(1, 2, 3, 0, WorkToken.EPISODE, id).toString()).orElseThrow().id());
                accepted++;
            } catch (WorkflowException refused) {
                assertEquals(Reason.INVALID, refused.reason());
            }
        }
        assertTrue(accepted > 100);
    }
}
