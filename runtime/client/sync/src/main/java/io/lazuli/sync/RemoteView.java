package io.lazuli.sync;

import io.lazuli.sync.Records.Fact;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps the record of what the container has: a listing, the changes since, and own writes. An own write is unconfirmed until the
 * changes show it. Until then the changes of its name are older than it, and are passed over.
 */
final class RemoteView {

    private final Database database;
    private final Records records;
    /** For each name that is being worked on, the ETags that the changes have shown meanwhile. A deletion has the empty one. */
    private final Map<String, Set<String>> shown = new HashMap<>();

    RemoteView(Database database) {
        this.database = database;
        this.records = new Records(database);
        database.run("update unconfirmed set made = 0");
    }

    Optional<String> cursor() {
        return records.fact(Fact.CURSOR);
    }

    /** Nothing can confirm the unconfirmed writes any more, so their names are merged. */
    void forget() {
        records.unset(Fact.CURSOR);
        records.forgetBases("select name from unconfirmed");
        database.run("delete from unconfirmed");
        records.forgetRemote();
    }

    void begin(String name) {
        shown.put(name, new HashSet<>());
    }

    /** @param written what the work on this name has written, if anything */
    void end(String name, Optional<Remote.Item> written, long now) {
        Set<String> etags = shown.remove(name);
        written.filter(item -> !etags.contains(item.etag())).ifPresent(item -> {
            records.setRemote(item);
            database.run("insert into unconfirmed (name, etag, made) values (?, ?, ?)", name, item.etag(), now);
        });
    }

    /** @param asked when the request for these changes began */
    void apply(Remote.Changes changes, long asked, Consumer<String> changed) {
        for (Remote.Item item : changes.items()) {
            String etag = item.kind() == Remote.Kind.DELETED ? "" : item.etag();
            if (isUnconfirmed(item.name())) {
                database.run("delete from unconfirmed where etag = ?2 and id = (select min(id) from unconfirmed where name = ?1)",
                        item.name(), etag);
            } else if (!item.name().isEmpty()) {
                Optional.ofNullable(shown.get(item.name())).ifPresent(etags -> etags.add(etag));
                records.setRemote(item);
                changed.accept(item.name());
            }
        }
        records.set(Fact.CURSOR, changes.cursor());
        if (!changes.more()) {
            database.text("select name from unconfirmed where made < ?", asked).ifPresent(name -> {
                throw otherHistory("It has lost a change of " + name + " that it had acknowledged.");
            });
        }
    }

    boolean isUnconfirmed(String name) {
        return database.has("select 1 from unconfirmed where name = ?", name);
    }

    boolean isConfirmed() {
        return !database.has("select 1 from unconfirmed");
    }

    Stopped otherHistory(String evidence) {
        String text = "The container has another history than this folder knows, as after a restore. " + evidence;
        records.set(Fact.OTHER_HISTORY, text);
        return new Stopped(Question.Kind.OTHER_HISTORY, text);
    }
}
