package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.HubRows;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.Optional;

/** Where a workflow stands in the order of a list. */
record ListPosition(long millis, String id) {

    static final Comparator<ListPosition> BY_ID =
            Comparator.comparing(position -> position.id.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);
    /** That of the keys of the indexes. */
    static final Comparator<ListPosition> ORDER = Comparator.comparingLong(ListPosition::millis).thenComparing(BY_ID);

    static ListPosition of(Head head) {
        return new ListPosition(head.getCreatedMillis(), head.getId());
    }

    static ListPosition ofKey(byte[] key) {
        return new ListPosition(HubRows.millisOf(key), HubRows.idOf(key));
    }

    static Optional<ListPosition> ofCursor(String cursor) {
        try {
            String[] parts = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8).split(" ", 2);
            return cursor.isEmpty() ? Optional.empty()
                    : Optional.of(new ListPosition(Long.parseLong(parts[0]), Checks.id(parts[1])));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | WorkflowException e) {
            throw new WorkflowException(Reason.INVALID, "the continuation token is none of this cloud");
        }
    }

    String cursor() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString((millis + " " + id).getBytes(StandardCharsets.UTF_8));
    }
}
