package io.lazuli.samples.teamsite.shares;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.documents.BlobPaths;
import io.lazuli.samples.teamsite.documents.Document;
import io.lazuli.samples.teamsite.people.People;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

/** The links for outsiders. Each use checks anew that a link is alive. */
@Service
public final class Shares {

    private static final int MAX_DAYS = 90;
    private static final int MAX_OF_SITE = 500;
    private static final int MIN_PASSWORD_LENGTH = 8;
    private static final int MAX_PASSWORD_LENGTH = 200;
    private static final int MAX_TRIES = 10;
    private static final Duration TRIES_PERIOD = Duration.ofMinutes(15);
    private static final String ALIVE = """
            select s.id, s.site_id, token, coalesce(document_id, 0) as document_id, coalesce(d.path, f.path) as path, maker_id,
                maker_name, expires_at, password_hash, pass
            from shares s left join documents d on d.id = s.document_id left join folders f on f.key = s.folder_key
            where expires_at > ? and (f.key is not null or d.deleted_at is null and d.deletions = s.deletions)""";

    /** A link that works, with its site. */
    record Open(Share share, Site site) {}

    private final Db db;
    private final Sites sites;
    private final People people;
    private final Passwords passwords;
    private final Clock clock;

    Shares(Db db, Sites sites, People people, Passwords passwords, Clock clock) {
        this.db = db;
        this.sites = sites;
        this.people = people;
        this.passwords = passwords;
        this.clock = clock;
    }

    public int maxDays() {
        return MAX_DAYS;
    }

    /** The newest first. */
    List<Share> of(Site site) {
        return db.sql(ALIVE + " and s.site_id = ? order by s.id desc", clock.instant(), site.id()).query(Share.class).list();
    }

    public List<Share> ofDocument(long documentId) {
        return db.sql(ALIVE + " and document_id = ? order by s.id desc", clock.instant(), documentId).query(Share.class).list();
    }

    /** The links that show a folder to outsiders, also those to folders above it. */
    public List<Share> over(Site site, String folder) {
        return db.sql(ALIVE + " and s.folder_key = any (?::uuid[]) order by s.id desc", clock.instant(), BlobPaths.crumbs(folder)
                .stream().map(crumb -> BlobPaths.key(site, crumb.path()).toString()).toArray(String[]::new)).query(Share.class)
                .list();
    }

    /** A link works only while its maker may edit the site. */
    public boolean works(Share share, Site site) {
        return people.active(share.makerId()).flatMap(maker -> sites.enter(maker, site.slug())).filter(Membership::mayEdit)
                .isPresent();
    }

    /** @throws Refusal that does not tell whether the link has ever existed */
    Open open(String id, String token) {
        return db.sql(ALIVE + " and token = ?", clock.instant(), Typed.clean(token)).query(Share.class).optional()
                .filter(share -> Long.toString(share.id()).equals(id))
                .flatMap(share -> sites.byId(share.siteId()).filter(site -> works(share, site))
                        .map(site -> new Open(share, site)))
                .orElseThrow(() -> Refusal.of(404, "This link does not work. It may have expired or been withdrawn."));
    }

    /** Empty for no password. */
    String hashOf(String password) {
        int length = password.codePointCount(0, password.length());
        if (length > 0 && (length < MIN_PASSWORD_LENGTH || length > MAX_PASSWORD_LENGTH)) {
            throw Refusal.invalid("A password has " + MIN_PASSWORD_LENGTH + " to " + MAX_PASSWORD_LENGTH + " characters.")
                    .at("password");
        }
        return length == 0 ? "" : passwords.withPlace(() -> passwords.hash(password));
    }

    /** @param folder counts if there is no document */
    void add(Membership maker, Optional<Document> document, String folder, int days, String passwordHash) {
        if (days < 1 || days > MAX_DAYS) {
            throw Refusal.invalid("A link lasts 1 to " + MAX_DAYS + " days.").at("days");
        }
        Site site = maker.site();
        db.sql("delete from shares where site_id = ? and expires_at <= ?", site.id(), clock.instant()).update();
        if (of(site).size() >= MAX_OF_SITE) {
            throw Refusal.conflict("A site can have " + MAX_OF_SITE + " links. Withdraw one first.");
        }
        db.sql("""
                insert into shares (site_id, token, document_id, deletions, folder_key, maker_id, maker_name, expires_at,
                    password_hash, pass) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
                site.id(), passwords.secret(), document.map(Document::id).orElse(null),
                document.map(Document::deletions).orElse(0),
                document.isPresent() ? null : BlobPaths.key(site, folder), maker.person().id(), maker.person().name(),
                clock.instant().plus(Duration.ofDays(days)), passwordHash, passwords.secret()).update();
    }

    void withdraw(Site site, long id) {
        if (db.sql("delete from shares where id = ? and site_id = ?", id, site.id()).update() == 0) {
            throw Refusal.notFound();
        }
    }

    /** A try is counted before it is judged, so tries at the same time and at several instances count too. */
    void checkPassword(Share share, String password) {
        boolean right = passwords.withPlace(() -> {
            db.sql("update shares set tries = 0, tries_since = ? where id = ? and (tries_since < ? or tries = 0)",
                    clock.instant(), share.id(), clock.instant().minus(TRIES_PERIOD)).update();
            if (db.sql("update shares set tries = tries + 1 where id = ? and tries < ?", share.id(), MAX_TRIES).update() == 0) {
                throw Refusal.of(HttpStatus.TOO_MANY_REQUESTS.value(), "There were " + MAX_TRIES
                        + " wrong passwords for this link. Try again in " + TRIES_PERIOD.toMinutes() + " minutes.");
            }
            return passwords.matches(Typed.shortened(password, MAX_PASSWORD_LENGTH), share.passwordHash());
        });
        if (!right) {
            throw Refusal.forbidden("That is not the password.").at("password");
        }
        db.sql("update shares set tries = tries - 1 where id = ? and tries > 0", share.id()).update();
    }
}
