package io.lazuli.storage.workflow.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Reads one page of entities, in the order of their ids. A cursor is the last id that was looked at, in Base64. */
final class EntityListing {

    /** A page ends after so many, even if it is empty. */
    private static final int MAX_SCANNED_HEADS = 20_000;
    /** One more entity joins a page while its states have fewer. So a page fits into gRPC's default of 4 MiB. */
    private static final int MAX_STATE_BYTES = 1 << 20;

    private final HubReader rows;
    private final byte[] end;
    private final Predicate<EntityHead> filter;
    private final int max;
    private final boolean withStates;
    private final List<EntityHead> found = new ArrayList<>();
    private String lastId = "";
    private int scanned;
    private long stateBytes;

    private EntityListing(HubReader rows, byte[] end, Predicate<EntityHead> filter, int max, boolean withStates) {
        this.rows = rows;
        this.end = end;
        this.filter = filter;
        this.max = Math.clamp(max, 1, Listing.MAX_PAGE);
        this.withStates = withStates;
    }

    static CompletionStage<Listing.Page<EntitySnapshot>> read(
            HubReader rows, String prefix, Predicate<EntityHead> filter, int max, String cursor, boolean withStates) {
        String start = EntityIds.normalized(prefix);
        if (start.length() > WorkflowLimits.MAX_ENTITY_ID_CHARS) {
            return CompletableFuture.completedStage(new Listing.Page<>(List.of(), ""));
        }
        EntityListing listing = new EntityListing(rows, EntityKeys.headsEnd(start), filter, max, withStates);
        return listing.scan(cursor.isEmpty() ? EntityKeys.head(start) : HubRows.after(EntityKeys.head(idOf(cursor, start))))
                .thenCompose(next -> listing.snapshots().thenApply(snapshots -> new Listing.Page<>(snapshots, next)));
    }

    private static String idOf(String cursor, String prefix) {
        try {
            String id = new String(Base64.getUrlDecoder().decode(cursor), UTF_8);
            if (id.startsWith(prefix) && id.length() <= WorkflowLimits.MAX_ENTITY_ID_CHARS) {
                return id;
            }
        } catch (IllegalArgumentException malformed) {
            throw new WorkflowException(Reason.INVALID, "the continuation token is malformed");
        }
        throw new WorkflowException(Reason.INVALID, "the continuation token is of another query");
    }

    /** Returns the cursor of the next page, which is empty at the end. */
    private CompletionStage<String> scan(byte[] from) {
        return rows.page(RowRange.ascending(from, end, scanned == 0 ? max + 1 : Listing.MAX_PAGE)).thenCompose(page -> {
            for (Row row : page.rows()) {
                if (found.size() == max || stateBytes >= MAX_STATE_BYTES || scanned++ == MAX_SCANNED_HEADS) {
                    return CompletableFuture.completedStage(
                            Base64.getUrlEncoder().withoutPadding().encodeToString(lastId.getBytes(UTF_8)));
                }
                EntityHead head = HubRows.parse(EntityHead.parser(), row.value());
                lastId = head.getId();
                if (filter.test(head)) {
                    found.add(head);
                    stateBytes += withStates ? head.getStateBytes() : 0;
                }
            }
            return page.more() ? scan(page.next()) : CompletableFuture.completedStage("");
        });
    }

    private CompletionStage<List<EntitySnapshot>> snapshots() {
        if (!withStates) {
            return CompletableFuture.completedStage(
                    found.stream().map(head -> new EntitySnapshot(head, Optional.empty())).toList());
        }
        return EntitySnapshot.readWithStates(rows, found.stream().map(EntityHead::getId).toList())
                .thenApply(read -> read.stream().filter(entity -> filter.test(entity.head())).toList());
    }
}
