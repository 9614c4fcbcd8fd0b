package io.lazuli.audit;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.audit.AuditApi;
import io.lazuli.audit.LogEntry.Request;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Finds one page of entries. Blocks.
 *
 * @param maxScannedRows after so many the page ends, also if it is not full
 */
record AuditSearch(RowStore store, int maxScannedRows) {

    AuditApi.Entries find(AuditApi.ListEntries query, Predicate<LogEntry> visible) {
        if (query.resource() != null && !query.resource().equals("cloud")
                && ProjectLookup.resourceOf(query.resource()).isEmpty()) {
            throw ApiException.invalid("a resource is deployment/NAME, account/NAME, database/NAME, project/NAME or cloud");
        }
        byte[] from = EntryKey.first(Objects.requireNonNullElse(query.sinceMillis(), 0L));
        byte[] to = end(query);
        List<Lane> lanes = query.kind() == null ? List.of(Lane.values()) : List.of(Lane.of(query.kind()));
        Iterator<Row> rows = MergedRows.of(store, Lane.partitions(store, lanes), from, to, true).iterator();
        List<AuditApi.Entry> found = new ArrayList<>();
        String marker = null;
        for (int scanned = 0; rows.hasNext(); scanned++) {
            LogEntry entry = LogEntry.of(rows.next());
            boolean wanted = matches(query, entry.request()) && visible.test(entry);
            if (scanned == maxScannedRows || (wanted && found.size() == query.maxResults())) {
                return new AuditApi.Entries(found, marker);
            }
            if (wanted) {
                found.add(shown(entry));
            }
            marker = entry.key().toString();
        }
        return new AuditApi.Entries(found, null);
    }

    private static byte[] end(AuditApi.ListEntries query) {
        byte[] until = EntryKey.first(Objects.requireNonNullElse(query.untilMillis(), Long.MAX_VALUE));
        try {
            byte[] marker = query.marker() == null ? until : EntryKey.parse(query.marker()).bytes();
            return Arrays.compareUnsigned(marker, until) < 0 ? marker : until;
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("'marker' must be the nextMarker of a page");
        }
    }

    private static boolean matches(AuditApi.ListEntries query, Request request) {
        return allows(query.kind(), request.kind()) && allows(query.outcome(), request.outcome())
                && allows(query.principal(), request.principal()) && allows(query.resource(), request.resource());
    }

    private static <T> boolean allows(T wantedOrNull, T value) {
        return wantedOrNull == null || wantedOrNull.equals(value);
    }

    private static AuditApi.Entry shown(LogEntry entry) {
        Request request = entry.request();
        return new AuditApi.Entry(entry.key().toString(), entry.key().atMillis(), ApiJson.word(request.kind()),
                ApiJson.word(request.outcome()), entry.count(), request.principal(), request.address(), request.action(),
                request.target(), request.resource(), request.project(), request.detail(), request.status(), request.code(),
                entry.node());
    }
}
