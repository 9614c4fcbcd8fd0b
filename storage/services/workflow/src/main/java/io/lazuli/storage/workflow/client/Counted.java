package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.proto.Head;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A workflow as it was when its selection was counted.
 *
 * @param nextEvent the number that its next incoming event would have got
 */
public record Counted(String id, long createdMillis, long execution, long nextEvent) {

    private static final Pattern STAMP = Pattern.compile("([0-9]{1,18})_([0-9]{1,18})_(-?[0-9]{1,18})");

    static Counted of(Head head) {
        return new Counted(head.getId(), head.getCreatedMillis(), head.getExecution(),
                head.getInboxFrom() + head.getInboxCount());
    }

    /** @throws WorkflowException if either is wrong */
    public static Counted parse(String id, String stamp) {
        Matcher parts = STAMP.matcher(stamp);
        if (!parts.matches()) {
            throw new WorkflowException(Reason.INVALID, "the stamp of '" + Checks.id(id) + "' is not from a selection");
        }
        return new Counted(
                Checks.id(id), Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
    }

    /** All but the id, as a text for clients. */
    public String stamp() {
        return createdMillis + "_" + execution + "_" + nextEvent;
    }

    /** Whether the head is of this workflow, in any round, and not of a later one with its id. */
    boolean isSameWorkflow(Head head) {
        return head.getCreatedMillis() == createdMillis && head.getFirstExecution() <= execution;
    }
}
