package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.DurableEntityApi;
import io.lazuli.api.workflow.DurableEntityApi.EntitySummary;
import io.lazuli.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;

/** Durable entities as people read them, in the manner of {@link WorkflowText}. */
final class DurableEntityText {

    private DurableEntityText() {}

    static String table(List<EntitySummary> entities) {
        Table table = new Table("ID", "MODIFIED", "STATE BYTES", "WAITING", "LOCKED BY", "");
        for (EntitySummary entity : entities) {
            table.row(entity.id(), WorkflowText.time(entity.modifiedMillis()),
                    entity.stateBytes() == null ? "none" : entity.stateBytes().toString(), Long.toString(waiting(entity)),
                    entity.lockedBy(), entity.unserved() ? "no worker serves this name"
                            : WorkflowText.shortened(fault(entity.lastFault()), WorkflowText.CELL_CHARS));
        }
        return table.toString();
    }

    static String of(DurableEntityApi.EntityDetail detail) {
        EntitySummary entity = detail.entity();
        List<String> lines = new ArrayList<>(List.of(WorkflowText.fact("Id", entity.id()),
                WorkflowText.fact("Modified", WorkflowText.time(entity.modifiedMillis())), WorkflowText.fact("State",
                        detail.state() == null ? "none" : WorkflowText.shortened(detail.state(), WorkflowText.LINE_CHARS))));
        if (entity.lockedBy() != null) {
            lines.add(WorkflowText.fact("Locked by",
                    entity.lockedBy() + " (since " + WorkflowText.time(entity.lockedMillis()) + ")"));
        }
        if (entity.lastFault() != null) {
            lines.add(WorkflowText.fact("Last fault",
                    fault(entity.lastFault()) + " (at " + WorkflowText.time(entity.lastFault().timeMillis()) + ")"));
        }
        detail.waits().forEach(wait -> lines.add(WorkflowText.fact("Waits for", WorkflowText.wait(wait))));
        int shown = detail.operations().size() + detail.lockRequests().size();
        if (shown > 0) {
            lines.add("\n" + queue(detail));
        }
        if (waiting(entity) > shown) {
            lines.add("Waiting operations and lock requests that are left out: " + (waiting(entity) - shown));
        }
        return String.join("\n", lines);
    }

    static String operations(long count) {
        return count + (count == 1 ? " waiting operation" : " waiting operations");
    }

    private static long waiting(EntitySummary entity) {
        return entity.waitingOperations() + entity.waitingLockRequests();
    }

    private static String queue(DurableEntityApi.EntityDetail detail) {
        Table table = new Table("WAITS SINCE", "WHAT", "OPERATION", "WORKFLOW", "INPUT");
        detail.operations().forEach(one -> table.row(WorkflowText.time(one.sinceMillis()), one.kind(), one.name(),
                one.workflowId(), WorkflowText.shortened(one.input(), WorkflowText.CELL_CHARS)));
        detail.lockRequests().forEach(one -> table.row(WorkflowText.time(one.sinceMillis()), "lock", "", one.workflowId(), ""));
        return table.toString();
    }

    /** Null for null. */
    private static String fault(DurableEntityApi.EntityFault fault) {
        return fault == null ? null
                : (fault.operation() == null ? "a batch" : "'" + fault.operation() + "'") + " failed: " + fault.message();
    }
}
