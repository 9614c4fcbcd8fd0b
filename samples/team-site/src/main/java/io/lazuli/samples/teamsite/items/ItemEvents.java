package io.lazuli.samples.teamsite.items;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.people.Actor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** The outbox of changes that rules may act on. An event is stored in the transaction of its change. */
@Service
public final class ItemEvents {

    /** Stands for the library where a list's id is expected. */
    public static final long LIBRARY = 0;

    public enum Kind { ADDED, CHANGED, MOVED }

    /** The cells of a row around its change. A document has none, but its move has the former path. */
    public record Event(long itemId, Kind kind, Map<Long, String> before, Map<Long, String> after) {

        private static final long PATH = 0;

        /** A document has got another name or folder. */
        public static Event moved(long itemId, String formerPath) {
            return new Event(itemId, Kind.MOVED, Map.of(PATH, formerPath), Map.of());
        }

        public Optional<String> formerPath() {
            return Optional.ofNullable(before.get(PATH));
        }
    }

    private final Db db;

    public ItemEvents(Db db) {
        this.db = db;
    }

    /**
     * Call it when the item has its new title and place. It stores nothing if no rule watches the list, or if a rule has made the
     * change. So rules cannot start each other.
     */
    public void record(long siteId, long listId, Actor actor, List<Event> events) {
        if (!actor.isRule()) {
            db.sql("""
                    insert into item_events (site_id, list_id, actor_id, actor_name, item_id, kind, before, after, path)
                    select ?, ?, ?, ?, "itemId", kind, before, after, (select place || title from items where id = "itemId")
                    from jsonb_to_recordset(?::jsonb) as event ("itemId" bigint, kind text, before jsonb, after jsonb)
                    where exists (select from rules where site_id = ? and coalesce(list_id, 0) = ? and enabled)""",
                    siteId, listId, actor.id(), actor.name(), Json.write(events), siteId, listId).update();
        }
    }
}
