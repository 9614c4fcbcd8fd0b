package io.lazuli.samples.guestbook;

import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.RoleStorageException;
import io.lazuli.samples.guestbook.Entry.Thumbnail;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The book that all instances share. No transaction spans a blob, a table and a queue, and an instance can die between any
 * two writes. So each write can be repeated, and none refers to something that is written later:
 *
 * <ol>
 *   <li>The picture.
 *   <li>The claim: a row under the signature's id. The first one wins, and fixes the content and the time for all repeats.
 *   <li>A message for the workers, with the id.
 *   <li>The row in the list. It comes last, so whatever is listed gets its thumbnail, even if nobody repeats the request.
 * </ol>
 */
record Guestbook(Storage storage, RoleQueue queue) {

    static final int PAGE_ENTRIES = 24;

    private static final String CLAIMS = "claims";
    private static final String LIST = "list";
    private static final String NAME = "guestbook";
    /** Much longer than storage needs to get over the death of a node. */
    private static final Duration RETRY_TIME = Duration.ofSeconds(25);

    /** Each deployment has a book of its own. Its name may have hyphens, which that of a table may not. */
    static String nameOf(RoleContext context) {
        return context.deployment().equals(NAME) ? NAME : NAME + Integer.toHexString(context.deployment().hashCode());
    }

    static Guestbook of(RoleContext context) {
        String name = nameOf(context);
        StorageAccount account = new StorageAccount(context.storageConnectionString(), RETRY_TIME, context::traceHeaders);
        return new Guestbook(new RestStorage(account, name), context.queue(name));
    }

    /** Returns the entry of the first signature that had this id. */
    Entry sign(Signature signature, Instant now) throws IOException {
        Optional<Entry> earlier = entry(signature.id());
        Entry entry = earlier.isPresent() ? earlier.get() : claim(signature, now);
        if (entry.thumbnail() == Thumbnail.PENDING) {
            orderThumbnail(entry);
        }
        // An insert, because a quick worker may have listed the entry already, with its thumbnail.
        storage.insertRow(LIST, entry.position(), entry.json());
        return entry;
    }

    private Entry claim(Signature signature, Instant now) throws IOException {
        Entry entry = Entry.of(signature, now);
        if (signature.picture().isPresent()) {
            Picture picture = signature.picture().get();
            storage.putBlob(entry.pictureBlob(), picture.contentType(), picture.content());
        }
        return storage.insertRow(CLAIMS, entry.id(), entry.json()) ? entry : entry(entry.id()).orElseThrow();
    }

    private void orderThumbnail(Entry entry) {
        try {
            queue.put(entry.id());
        } catch (RoleStorageException e) {
            if (e.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            queue.createIfAbsent();
            queue.put(entry.id());
        }
    }

    /** The entry as it is listed, or else as it is claimed. */
    Optional<Entry> entry(String id) throws IOException {
        Optional<Entry> claimed = Signature.ID.matcher(id).matches() ? storage.row(CLAIMS, id).map(Entry::of) : Optional.empty();
        return claimed.isEmpty() ? claimed : storage.row(LIST, claimed.get().position()).map(Entry::of).or(() -> claimed);
    }

    void update(Entry entry) throws IOException {
        storage.putRow(LIST, entry.position(), entry.json());
    }

    /** @param after empty for the newest entries, else {@link Page#next} */
    Page page(String after) throws IOException {
        List<Entry> entries = storage.rowsAfter(LIST, after, PAGE_ENTRIES + 1).stream().map(Entry::of).toList();
        return entries.size() <= PAGE_ENTRIES ? new Page(entries, "")
                : new Page(entries.subList(0, PAGE_ENTRIES), entries.get(PAGE_ENTRIES - 1).position());
    }

    /** @param next where older entries follow; empty if there are none */
    record Page(List<Entry> entries, String next) {}
}
