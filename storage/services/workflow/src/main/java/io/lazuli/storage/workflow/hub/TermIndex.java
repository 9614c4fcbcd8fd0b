package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the index of terms, and adds the workflows that it lacks: those from before format level 21, and all after a restore or
 * a repair. It reads their heads page by page, each once all earlier changes are durable.
 */
final class TermIndex {

    private static final int PAGE_ROWS = 512;
    private static final byte[] EMPTY = new byte[0];

    private final HubState hub;
    private final Deque<Head> page = new ArrayDeque<>();
    /** The ids that were erased since the read of the page was decided. Null between pages. */
    private Set<String> erased;
    private boolean more;

    TermIndex(HubState hub) {
        this.hub = hub;
    }

    void add(Head head) {
        if (hub.hasRewindLevel()) {
            HubRows.terms(head).forEach(key -> hub.batch.put(key, EMPTY));
        }
    }

    void remove(Head head) {
        if (hub.hasRewindLevel()) {
            HubRows.terms(head).forEach(hub.batch::delete);
        }
        if (erased != null) {
            erased.add(head.getId());
        }
    }

    /** Begins a page if one is needed, and tells what to read. */
    Optional<RowRange> beginPage() {
        if (erased != null || !hub.hasRewindLevel() || hub.header.getIndexed()) {
            return Optional.empty();
        }
        erased = new HashSet<>();
        return Optional.of(
                RowRange.ascending(HubRows.after(HubRows.head(hub.header.getIndexedTo())), HubRows.end(HubRows.HEAD), PAGE_ROWS));
    }

    void read(RowPage heads) {
        heads.rows().forEach(row -> page.add(HubRows.parse(Head.parser(), row.value())));
        more = heads.more();
        endPageIfDone();
    }

    /** Indexes one workflow. False if none waits. */
    boolean addNext() {
        Head head = page.poll();
        if (head != null) {
            if (!erased.contains(head.getId())) {
                add(head);
            }
            hub.header.setIndexedTo(head.getId());
            endPageIfDone();
        }
        return head != null;
    }

    private void endPageIfDone() {
        if (page.isEmpty()) {
            erased = null;
            if (!more) {
                hub.header.setIndexed(true).clearIndexedTo();
            }
            hub.saveHeader();
        }
    }
}
