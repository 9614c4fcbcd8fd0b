package io.lazuli.storage.workflow.service.manage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.api.workflow.WorkflowDetail;
import io.lazuli.api.workflow.WorkflowDetail.Wait;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Hold;
import io.lazuli.storage.workflow.proto.Remark;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TaskScheduled;
import io.lazuli.storage.workflow.rows.History;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What people are told of holds, crashes, limits and rewinds. */
class ViewsTest {

    private static final Head.Builder RUNNING = Head.newBuilder().setId("one").setName("order").setStatus(Status.RUNNING);

    @Test
    void aRewoundWorkflowWithAnEmptyInboxWaitsForAWorker() {
        Head head = RUNNING.clone().setEpisodeDue(true).setUpdatedMillis(7).build();

        WorkflowDetail detail = detail(head, new HubReply.WorkView(WorkToken.EPISODE, 0, 0, false, false, "", 0),
                Events.at(7).setRewound(Remark.newBuilder().setText(Events.text("mended"))).build());

        assertTrue(Views.needsWorker(head));
        assertEquals(List.of("a worker: none serves the workflow 'order'"), detail.waits().stream().map(Wait::text).toList());
        assertEquals("rewound mended", detail.timeline().getFirst().kind() + " " + detail.timeline().getFirst().input());
    }

    @Test
    void aStepTellsItsCrashesAndALimitItsCompensation() {
        WorkflowDetail detail = detail(RUNNING.clone().setOverLimit(true).build(),
                new HubReply.WorkView(0, 5, 3, true, false, "orders#1", 2),
                Events.at(1).setLimitExceeded(Remark.newBuilder().setText(Events.text("too many steps"))).build(),
                Events.at(2).setId(0).setTaskScheduled(TaskScheduled.newBuilder().setName("refund")).build());

        assertEquals(2, detail.waits().getFirst().crashes());
        assertEquals("limit", detail.timeline().getFirst().kind());
        assertEquals(List.of("it has passed a limit, so it compensates and then fails"), detail.warnings());
    }

    @Test
    void aHoldByAnExceptionAsksForCorrectedCode() {
        Head head = RUNNING.clone().setHold(Hold.newBuilder().setReason("the code has thrown Oops")).build();

        assertEquals("corrected code: the code has thrown Oops",
                detail(head, new HubReply.WorkView(WorkToken.EPISODE, 0, 1, false, false, "", 0)).waits().getFirst().text());
    }

    private static WorkflowDetail detail(Head head, HubReply.WorkView work, Event... past) {
        return Views.detail(new History(head, List.of(past), List.of()), Optional.empty(),
                new HubReply.OpenWork(false, List.of(work)), false,
                new WorkflowApi.ShowWorkflow("a", "h", "one", false, null, 9));
    }
}
