package io.lazuli.samples.teamsite.items;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/** What rows and documents have in common: an id, a title, and the words by which a search finds them. */
@Service
public final class Items {

    /** A search shows a passage only from so many first characters of a text. */
    private static final int MAX_EXCERPT_LENGTH = 20_000;
    private static final String COLUMNS = "id, site_id, kind, title, place, deleted";

    /** @param text what a search finds the item by, beside its title */
    public record Draft(String title, String place, String text) {}

    private final Db db;

    public Items(Db db) {
        this.db = db;
    }

    /** Returns the ids, in the order of the drafts. */
    public long[] addAll(long siteId, Item.Kind kind, List<Draft> drafts) {
        long[] ids = db.sql("select nextval('item_ids') from generate_series(1, ?)", drafts.size()).query(Long.class).list()
                .stream().mapToLong(Long::longValue).sorted().toArray();
        db.sql("""
                insert into items (id, site_id, kind, title, folded_title, sort_key, title_words, place, excerpt, text_words)
                select id, ?, ?, title, folded_title, sort_key, title_words::tsvector, place, excerpt, text_words::tsvector
                from unnest(?, ?, ?, ?, ?, ?, ?, ?)
                    as draft (id, title, folded_title, sort_key, title_words, place, excerpt, text_words)""",
                siteId, kind, ids, each(drafts, Draft::title), each(drafts, draft -> Words.fold(draft.title())),
                each(drafts, draft -> Words.sortKey(draft.title())),
                each(drafts, draft -> Words.vector(draft.title())), each(drafts, Draft::place),
                each(drafts, draft -> excerpt(draft.text())), each(drafts, draft -> Words.vector(draft.text()))).update();
        return ids;
    }

    /** Gives items new titles and texts, and marks them as changed now. */
    public void setAll(long[] ids, List<Draft> drafts) {
        db.sql("""
                update items i set title = d.title, folded_title = d.folded_title, sort_key = d.sort_key, place = d.place,
                    title_words = d.title_words::tsvector, excerpt = d.excerpt, text_words = d.text_words::tsvector,
                    changed_at = now()
                from unnest(?, ?, ?, ?, ?, ?, ?, ?)
                    as d (id, title, folded_title, sort_key, title_words, place, excerpt, text_words)
                where i.id = d.id""",
                ids, each(drafts, Draft::title), each(drafts, draft -> Words.fold(draft.title())),
                each(drafts, draft -> Words.sortKey(draft.title())),
                each(drafts, draft -> Words.vector(draft.title())), each(drafts, Draft::place),
                each(drafts, draft -> excerpt(draft.text())), each(drafts, draft -> Words.vector(draft.text()))).update();
    }

    private static String[] each(List<Draft> drafts, Function<Draft, String> part) {
        return drafts.stream().map(part).toArray(String[]::new);
    }

    private static String excerpt(String text) {
        return Typed.clean(Typed.shortened(text, MAX_EXCERPT_LENGTH));
    }

    /** Also marks the item as changed now. */
    public void setTitle(long id, String title, String place) {
        db.sql("""
                update items set title = ?, folded_title = ?, sort_key = ?, title_words = ?::tsvector, place = ?,
                changed_at = now() where id = ?""",
                title, Words.fold(title), Words.sortKey(title), Words.vector(title), place, id).update();
    }

    public void setText(long id, String text) {
        db.sql("update items set excerpt = ?, text_words = ?::tsvector where id = ?", excerpt(text), Words.vector(text), id)
                .update();
    }

    /** Gives each item the text at the same index. */
    public void setTexts(long[] ids, List<String> texts) {
        db.sql("""
                update items i set excerpt = d.excerpt, text_words = d.words::tsvector
                from unnest(?, ?, ?) as d (id, excerpt, words) where i.id = d.id and i.id = any (?)""",
                ids, Db.array(texts, Items::excerpt), Db.array(texts, Words::vector), ids).update();
    }

    /** Corrects what a search shows and finds. The item does not count as changed. */
    public void reindex(long id, String place, String text) {
        db.sql("update items set place = ?, excerpt = ?, text_words = ?::tsvector where id = ? and (place, excerpt) <> (?, ?)",
                place, excerpt(text), Words.vector(text), id, place, excerpt(text)).update();
    }

    void setComments(long id, String text) {
        db.sql("update items set comment_excerpt = ?, comment_words = ?::tsvector where id = ?",
                excerpt(text), Words.vector(text), id).update();
    }

    /** Keeps others from changing or erasing the item until the transaction ends. */
    void lock(long id) {
        if (db.sql("select id from items where id = ? for no key update", id).query(Long.class).list().isEmpty()) {
            throw Refusal.notFound();
        }
    }

    /** No search finds a deleted item. */
    public void setDeleted(long id, boolean deleted) {
        db.sql("update items set deleted = ?, changed_at = now() where id = ?", deleted, id).update();
    }

    /** Also a deleted one. @throws Refusal if the site has no such item */
    public Item require(Site site, long id) {
        return Optional.ofNullable(byId(site.id(), List.of(id)).get(id)).orElseThrow(Refusal::notFound);
    }

    public Map<Long, Item> byId(long siteId, Collection<Long> ids) {
        return ids.isEmpty() ? Map.of()
                : db.sql("select " + COLUMNS + " from items where site_id = ? and id = any (?)", siteId,
                        ids.stream().mapToLong(Long::longValue).toArray()).query(Item.class).list().stream()
                        .collect(Collectors.toMap(Item::id, item -> item));
    }
}
