package io.lazuli.storage.workflow.rows;

import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.proto.Ancestor;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.HeadOrBuilder;

/** Tells the children of a workflow from strangers, since both the parent's and the child's id can be used again. Pure. */
public final class Ancestry {

    private Ancestry() {}

    public static Ancestor of(HeadOrBuilder parent) {
        return Ancestor.newBuilder().setId(parent.getId()).setFirstExecution(parent.getFirstExecution())
                .setLastExecution(parent.getExecution()).setCreatedMillis(parent.getCreatedMillis()).build();
    }

    /**
     * Whether any round of the ancestor has started it. Numbers of executions only grow. A workflow from before format level 21
     * does not know its first one, so its earlier rounds are told by the time.
     */
    public static boolean isChildOf(Ancestor ancestor, HeadOrBuilder child) {
        long execution = child.getParent().getExecution();
        if (!child.getParent().getId().equals(ancestor.getId()) || execution > ancestor.getLastExecution()) {
            return false;
        }
        return ancestor.getFirstExecution() != 0 ? execution >= ancestor.getFirstExecution()
                : execution == ancestor.getLastExecution() || child.getCreatedMillis() > ancestor.getCreatedMillis();
    }

    /** Whether the present round of the parent has started it, perhaps before a rewind. */
    public static boolean isOfLastRound(Head parent, Head child) {
        return isChildOf(of(parent), child) && child.getParent().getExecution()
                >= (parent.getRewoundFrom() != 0 ? parent.getRewoundFrom() : parent.getExecution());
    }

    /** Before format level 21 a head forgot the children of earlier rounds. */
    public static boolean mayHaveChildren(HeadOrBuilder head) {
        return head.getHasChildren() || head.getFirstExecution() == 0;
    }

    /** The span of the index that has the children, the oldest first. It is complete once the header says so. */
    public static RowRange children(String parentId, byte[] from, int maxRows) {
        Term term = Term.ofParent(parentId);
        return RowRange.ascending(
                from.length == 0 ? HubRows.term(term, 0, "") : from, HubRows.term(term, Long.MAX_VALUE, ""), maxRows);
    }
}
