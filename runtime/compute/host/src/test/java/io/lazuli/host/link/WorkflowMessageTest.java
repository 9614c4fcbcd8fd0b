package io.lazuli.host.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.workflow.Action;
import io.lazuli.support.workflow.Decision;
import io.lazuli.support.workflow.HistoryEvent;
import io.lazuli.testsupport.TestSeed;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WorkflowMessageTest {

    private static final Action RETRY = new Action.ScheduleTask(1, "a.b", "größe 😀", Map.of("attempt", "2", "firstStep", "0"));
    private static final Action NEXT = new Action.ContinueAsNew(2, "", "3", List.of(new HistoryEvent.Signaled("go", null)));

    @Test
    void absentAndEmptyPayloadsStayApartAndDamageIsReadOrRefused() {
        WorkflowMessage message = decided(List.of(RETRY, NEXT));
        byte[] whole = message.toBytes();
        assertEquals(message, WorkflowMessage.of(whole));

        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 5_000; round++) {
            byte[] body = Arrays.copyOf(whole, whole.length - random.nextInt(2));
            body[random.nextInt(body.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            try {
                WorkflowMessage read = WorkflowMessage.of(body);
                assertEquals(read, WorkflowMessage.of(read.toBytes()));
            } catch (RequestException refused) {
                assertTrue(refused.getMessage().contains("malformed"));
            }
        }
    }

    @Test
    void anAnswerMayHaveAsManyStepsAsAHubTakes() {
        WorkflowMessage most = decided(Collections.nCopies(10_000, RETRY));

        assertEquals(most, WorkflowMessage.of(most.toBytes()));
        assertThrows(RequestException.class, () -> WorkflowMessage.of(decided(Collections.nCopies(10_001, RETRY)).toBytes()));
    }

    @Test
    void aDecisionThatWouldNotPassTheLinkSaysSo() {
        Action large = new Action.ScheduleTask(1, "a.b", "x".repeat(1 << 20), Map.of());
        for (List<Action> actions : List.of(Collections.nCopies(10_001, RETRY), Collections.nCopies(9, large))) {
            assertEquals(new WorkflowMessage.TooLarge(), WorkflowMessage.of((Reply.Result) decided(actions).toReply()));
        }
        WorkflowMessage fitting = decided(Collections.nCopies(5, large));
        assertEquals(fitting, WorkflowMessage.of((Reply.Result) fitting.toReply()));
    }

    private static WorkflowMessage decided(List<Action> actions) {
        return new WorkflowMessage.Decided(new Decision.Proceed(actions, null), false);
    }
}
