package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.people.Actor;
import java.time.OffsetDateTime;
import java.util.List;
import org.springframework.stereotype.Service;

/** What has happened in the sites lately. */
@Service
public final class Activity {

    private static final int SHOWN = 20;

    /** Reads as "Ada added Offer 7". @param url empty if the subject has no page */
    public record Entry(
            String siteName, String actorName, String verb, String subject, String url, OffsetDateTime happenedAt) {}

    private final Db db;

    public Activity(Db db) {
        this.db = db;
    }

    public void record(long siteId, Actor actor, String verb, String subject, String url) {
        db.sql("insert into activity (site_id, actor_name, verb, subject, url) values (?, ?, ?, ?, ?)",
                siteId, actor.name(), verb, subject, url).update();
    }

    /** Makes an entry for each subject, with the address at the same index. */
    public void recordAll(long siteId, Actor actor, String verb, String[] subjects, String[] urls) {
        db.sql("insert into activity (site_id, actor_name, verb, subject, url) select ?, ?, ?, * from unnest(?, ?)",
                siteId, actor.name(), verb, subjects, urls).update();
    }

    /** The newest first. */
    List<Entry> recent(List<Site> sites) {
        return db.sql("""
                select s.name as site_name, a.* from sites s, lateral (
                    select * from activity where site_id = s.id order by id desc limit ?) a
                where s.id = any (?) order by a.id desc limit ?""",
                SHOWN, sites.stream().mapToLong(Site::id).toArray(), SHOWN).query(Entry.class).list();
    }
}
