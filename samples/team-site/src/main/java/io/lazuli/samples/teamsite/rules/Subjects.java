package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.lists.Lists;
import io.lazuli.samples.teamsite.sites.Sites;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** Reads the rows and documents that rules act on. */
@Service
final class Subjects {

    private static final String VERSION = "extract(epoch from i.changed_at)::text";

    private record Found(Item item, long listId, Content content) {}

    private final Db db;
    private final Sites sites;
    private final Lists lists;

    Subjects(Db db, Sites sites, Lists lists) {
        this.db = db;
        this.sites = sites;
        this.lists = lists;
    }

    /** Empty if the item or its site is deleted. One statement reads the content and its version, so they fit each other. */
    Optional<Subject> find(long itemId) {
        return db.sql("select i.site_id, i.kind, i.title, i.place, r.list_id, coalesce(r.cells, '{}') as cells, " + VERSION
                + " as version from items i left join list_rows r on r.id = i.id where i.id = ? and not i.deleted", itemId)
                .query((row, number) -> new Found(
                        new Item(itemId, row.getLong("site_id"), Item.Kind.valueOf(row.getString("kind")),
                                row.getString("title"), row.getString("place"), false),
                        row.getLong("list_id"),
                        new Content(row.getString("title"), row.getString("place"), Json.textsById(row.getString("cells")),
                                row.getString("version"))))
                .optional().flatMap(found -> sites.byId(found.item().siteId())
                        .map(site -> new Subject(site, lists.find(site, found.listId()), found.item(), found.content())));
    }

    /** The same, and the item does not change until the transaction ends. */
    Optional<Subject> hold(long itemId) {
        db.sql("select id from items where id = ? for share", itemId).query(Long.class).optional();
        return find(itemId);
    }

    Optional<String> version(long itemId) {
        return db.sql("select " + VERSION + " from items i where i.id = ?", itemId).query(String.class).optional();
    }
}
