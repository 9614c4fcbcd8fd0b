package io.lazuli.samples.teamsite.inbox;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.people.Person;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Service;

/** What people are told: mentions, approvals and reminders. A person sees only those of sites that the person may still read. */
@Service
public final class Inbox {

    private static final int MAX_SHOWN = 100;
    private static final int MAX_TEXT_LENGTH = 1_000;

    public record Notification(long id, String siteName, String text, String url, boolean unread, OffsetDateTime createdAt) {}

    private static final String VISIBLE = """
            from notifications n join sites s on s.id = n.site_id where n.person_id = ?
            and exists (select from members m where m.site_id = n.site_id and m.member_key = any (?))""";

    private final Db db;

    public Inbox(Db db) {
        this.db = db;
    }

    /**
     * Tells a person something, in the page and by mail.
     *
     * @param cause a second call with the same cause and person does nothing
     * @param url a path of this application
     */
    public void tell(long siteId, String personId, String cause, String text, String url) {
        db.sql("insert into notifications (site_id, person_id, cause, text, url) values (?, ?, ?, ?, ?) on conflict do nothing",
                siteId, personId, cause, Typed.shortened(Typed.oneLine(text), MAX_TEXT_LENGTH), url).update();
    }

    /** Takes back what was told for this cause. A mail that has left stays. */
    public void withdraw(String cause) {
        db.sql("delete from notifications where cause = ?", cause).update();
    }

    /** The unread ones first, and among those the newest. */
    List<Notification> of(Person person) {
        return db.sql("select n.*, s.name as site_name " + VISIBLE + " order by n.unread desc, n.id desc limit ?",
                person.id(), person.memberKeys(), MAX_SHOWN).query(Notification.class).list();
    }

    public long countUnread(Person person) {
        return db.sql("select count(*) " + VISIBLE + " and n.unread", person.id(), person.memberKeys())
                .query(Long.class).single();
    }

    /** Returns where the notification leads. */
    Optional<String> markRead(Person person, long id) {
        return db.sql("update notifications set unread = false where person_id = ? and id = ? returning url", person.id(), id)
                .query(String.class).optional();
    }

    void markReadUpTo(Person person, long id) {
        db.sql("update notifications set unread = false where person_id = ? and unread and id <= ?", person.id(), id).update();
    }

    /** For each person who has something unread, a text that changes when that does. */
    Map<String, String> marks(Set<String> personIds) {
        Map<String, String> marks = new HashMap<>();
        db.sql("""
                select person_id, count(*) || '-' || max(id) from notifications where unread and person_id = any (?)
                group by person_id""", (Object) personIds.toArray(String[]::new)).query(row -> {
                    marks.put(row.getString(1), row.getString(2));
                });
        return marks;
    }
}
