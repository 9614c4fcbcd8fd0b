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

    /** The entry {@code e} was renamed from a name whose deletion is unconfirmed. */
    private static final String SOURCE_UNCONFIRMED =
            "exists (select 1 from unconfirmed u where u.name = e.source and u.etag = '')";
    private static final String SPELLED_TWICE = "exists (select 1 from entries o where " + Records.SAME_FILE_OTHER_SPELLING + ")";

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
        records.forgetBases("select name from unconfirmed union select name from entries e where " + SOURCE_UNCONFIRMED);
        database.run("delete from unconfirmed");
        records.forgetRemote();
    }

    /** The listing that began at this cursor is complete. What it lacks counts as {@linkplain #keepIfRenaming deleted}. */
    void listed(String cursor) {
        records.forgetBases("select name from entries e where etag is null and " + SPELLED_TWICE);
        records.set(Fact.CURSOR, cursor);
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
            if (item.kind() == Remote.Kind.DELETED) {
                // This deletion ends a rename by case. The changes tell the source only of a move, so it is noted here.
                database.run("update entries set source = ?1 where name in (select o.name from entries e cross join entries o"
                        + " where e.name = ?1 and " + Records.SAME_FILE_OTHER_SPELLING + ")", name);
            }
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
                if (item.kind() == Remote.Kind.DELETED) {
                    dropRefusedDeletion(item.name(), changed);
                    keepIfRenaming(item.name());
                }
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

    /** A job has given the name a base. Its blob may have been deleted while the job ran. */
    void recordedBase(String name) {
        if (records.get(name).remote().isEmpty()) {
            keepIfRenaming(name);
        }
    }

    /**
     * Another device has deleted this blob. If the container had the file under two spellings, that device may rely on the one
     * that this device deletes. So the name loses its base, and its file is sent again.
     */
    private void keepIfRenaming(String name) {
        if (database.has("select 1 from entries e where name = ? and " + SPELLED_TWICE, name)
                || database.text("select source from entries e where name = ? and " + SOURCE_UNCONFIRMED, name)
                        .filter(source -> SyncPaths.fold(source).equals(SyncPaths.fold(name))).isPresent()) {
            records.forgetBase(name);
        }
    }

    /**
     * Drops the deletion of another spelling that the cloud has refused, unless it is being retried. Sending the file again would
     * make the two devices undo each other without end.
     */
    private void dropRefusedDeletion(String name, Consumer<String> changed) {
        for (String other : database.all("select o.name from entries e cross join entries o cross join agenda a"
                + " where e.name = ? and " + Records.SAME_FILE_OTHER_SPELLING + " and a.name = o.name"
                + " and +a.action = 'DELETE_REMOTE' and a.problem is not null and a.unanswered = 0",
                row -> row.getString(1), name)) {
            if (!shown.containsKey(other)) {
                records.forgetBase(other);
                changed.accept(other);
            }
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
