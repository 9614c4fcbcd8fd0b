package io.lazuli.samples.teamsite.items;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.inbox.Inbox;
import io.lazuli.samples.teamsite.people.People;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Activity;
import io.lazuli.samples.teamsite.sites.Membership;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/** What people say about an item. Whoever is named as {@code @login} and may read the site is told. */
@Service
public final class Comments {

    private static final int MAX_LENGTH = 5_000;
    private static final int MAX_COMMENTS = 500;
    private static final int MAX_MENTIONS = 20;
    private static final int QUOTED_LENGTH = 140;
    private static final Pattern MENTION = Pattern.compile("(?<![\\p{L}\\p{N}_.])@([\\w.@+:|-]*\\w)");

    /** Notes and calls are for the timeline of a customer. */
    public enum Kind {
        COMMENT("Comment", "commented on"),
        NOTE("Note", "wrote a note on"),
        CALL("Call", "logged a call on");

        private final String label;
        private final String verb;

        Kind(String label, String verb) {
            this.label = label;
            this.verb = verb;
        }

        public String label() {
            return label;
        }
    }

    public record Comment(long id, long itemId, String itemTitle, Kind kind, String authorId, String authorName, String text,
            OffsetDateTime writtenAt) {}

    private final Db db;
    private final Items items;
    private final People people;
    private final Inbox inbox;
    private final Activity activity;

    public Comments(Db db, Items items, People people, Inbox inbox, Activity activity) {
        this.db = db;
        this.items = items;
        this.people = people;
        this.inbox = inbox;
        this.activity = activity;
    }

    /** The newest first. */
    public List<Comment> of(long itemId) {
        return ofAll(new long[] {itemId});
    }

    /** The same for several items together. */
    public List<Comment> ofAll(long[] itemIds) {
        return db.sql("""
                select c.*, i.title as item_title from comments c join items i on i.id = c.item_id
                where c.item_id = any (?) order by c.id desc limit ?""", itemIds, MAX_COMMENTS).query(Comment.class).list();
    }

    void add(Membership member, Item item, Kind kind, String typed) {
        String text = Typed.text(typed, "A comment", MAX_LENGTH);
        if (text.isEmpty()) {
            throw Refusal.invalid("Write something first.").at("text");
        }
        List<String> logins = mentionsIn(text);
        if (logins.size() > MAX_MENTIONS) {
            throw Refusal.invalid("A comment can mention " + MAX_MENTIONS + " people.").at("text");
        }
        Person author = member.person();
        items.lock(item.id());
        if (db.sql("select count(*) from comments where item_id = ?", item.id()).query(Long.class).single() >= MAX_COMMENTS) {
            throw Refusal.conflict("There can be " + MAX_COMMENTS + " comments in one place. Delete an old one first.");
        }
        long id = db.sql("insert into comments (item_id, kind, author_id, author_name, text) values (?, ?, ?, ?, ?) returning id",
                item.id(), kind, author.id(), author.name(), text).query(Long.class).single();
        index(item);
        String url = item.url(member.site());
        activity.record(item.siteId(), author.actor(), kind.verb, item.title(), url);
        logins.stream().flatMap(login -> people.named(item.siteId(), login).stream())
                .filter(mentioned -> !mentioned.id().equals(author.id()))
                .forEach(mentioned -> inbox.tell(item.siteId(), mentioned.id(), "comment-" + id, author.name()
                        + " mentioned you on “" + item.title() + "”: " + Typed.shortened(text, QUOTED_LENGTH), url));
    }

    static List<String> mentionsIn(String text) {
        return MENTION.matcher(text).results().map(mention -> mention.group(1)).distinct().toList();
    }

    /** The author may, and an owner of the site. */
    void remove(Membership member, Item item, long id) {
        items.lock(item.id());
        if (db.sql("delete from comments where id = ? and item_id = ? and (author_id = ? or ?)",
                id, item.id(), member.person().id(), member.owns()).update() == 0) {
            throw Refusal.notFound();
        }
        index(item);
        inbox.withdraw("comment-" + id);
    }

    private void index(Item item) {
        items.setComments(item.id(), of(item.id()).stream().map(Comment::text).collect(Collectors.joining(" · ")));
    }
}
