package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.people.Person;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** The sites, and who may enter them. A deleted site is hidden at once, and {@link Libraries} removes it later. */
@Service
public final class Sites {

    public static final int MAX_SITES = 500;
    private static final int MAX_NAME_LENGTH = 80;
    private static final int MAX_SLUG_LENGTH = 40;
    private static final int MAX_SLUG_SUFFIX = 20;
    private static final int MAX_PAGE_LENGTH = 50_000;

    /** @param version counts the changes, so that no editor overwrites another */
    public record StartPage(String markdown, long version) {}

    private static final String MEMBERSHIPS = """
            select s.id, s.slug, s.name, array_agg(m.access) as rights from sites s join members m on m.site_id = s.id
            where not s.deleted and m.member_key = any (?)""";

    private final Db db;

    public Sites(Db db) {
        this.db = db;
    }

    public List<Membership> of(Person person) {
        return db.sql(MEMBERSHIPS + " group by s.id order by s.sort_key", (Object) person.memberKeys())
                .query((row, number) -> membership(row, person)).list();
    }

    public Optional<Membership> enter(Person person, String slug) {
        return db.sql(MEMBERSHIPS + " and s.slug = ? group by s.id", person.memberKeys(), Typed.clean(slug))
                .query((row, number) -> membership(row, person)).optional();
    }

    private static Membership membership(ResultSet row, Person person) throws SQLException {
        return new Membership(new Site(row.getLong("id"), row.getString("slug"), row.getString("name")), person,
                Db.texts(row, "rights").stream().map(Right::valueOf).max(Comparator.naturalOrder()).orElseThrow());
    }

    /** This and the next two check no rights. */
    public List<Site> all() {
        return db.sql("select id, slug, name from sites where not deleted order by sort_key").query(Site.class).list();
    }

    public Optional<Site> byId(long id) {
        return db.sql("select id, slug, name from sites where not deleted and id = ?", id).query(Site.class).optional();
    }

    public Optional<Site> ofContainer(String container) {
        return db.sql("select id, slug, name from sites where not deleted and ? || slug = ?", Site.CONTAINER_PREFIX, container)
                .query(Site.class).optional();
    }

    /** @param typedSlug if it is empty, the name gives it */
    Site create(String typedName, String typedSlug) {
        String name = Typed.line(typedName, "The name", MAX_NAME_LENGTH);
        String slug = slugOf(typedSlug.isBlank() ? name : typedSlug);
        if (slug.isEmpty()) {
            throw Refusal.invalid("The address needs a letter from a to z, or a digit.").at("slug");
        }
        if (db.sql("select count(*) from sites").query(Long.class).single() >= MAX_SITES) {
            throw Refusal.conflict("There can be at most " + MAX_SITES + " sites.");
        }
        for (int number = 1; number <= (typedSlug.isBlank() ? MAX_SLUG_SUFFIX : 1); number++) {
            String candidate = number == 1 ? slug : slug + "-" + number;
            if (db.sql("insert into slugs values (?) on conflict do nothing", candidate).update() == 1) {
                return db.sql("insert into sites (slug, name, sort_key) values (?, ?, ?) returning id, slug, name",
                        candidate, name, Words.sortKey(name)).query(Site.class).single();
            }
        }
        throw Refusal.conflict("A site has the address “" + slug + "”, or once had it. Choose another one.").at("slug");
    }

    /** Follows the rules for the names of containers. */
    static String slugOf(String text) {
        String slug = Words.fold(text).replaceAll("[^a-z0-9]+", "-").replaceFirst("^-", "");
        return slug.substring(0, Math.min(slug.length(), MAX_SLUG_LENGTH)).replaceFirst("-$", "");
    }

    void rename(Site site, String typedName) {
        String name = Typed.line(typedName, "The name", MAX_NAME_LENGTH);
        db.sql("update sites set name = ?, sort_key = ? where id = ?", name, Words.sortKey(name), site.id()).update();
    }

    void delete(Site site) {
        db.sql("update sites set deleted = true where id = ?", site.id()).update();
        db.sql("delete from members where site_id = ?", site.id()).update();
    }

    StartPage startPage(Site site) {
        return db.sql("select start_page as markdown, start_page_version as version from sites where id = ?", site.id())
                .query(StartPage.class).single();
    }

    /** @throws Refusal if somebody else has saved since that version; the editor then gets that text beside the own */
    void saveStartPage(Site site, String typed, long version) {
        String markdown = Typed.text(typed, "The page", MAX_PAGE_LENGTH);
        // What cannot be shown is not stored.
        Markdown.toHtml(markdown);
        if (db.sql("""
                update sites set start_page = ?, words = ?::tsvector, start_page_version = start_page_version + 1
                where id = ? and start_page_version = ?""", markdown, Words.vector(markdown), site.id(), version).update() == 0) {
            StartPage theirs = startPage(site);
            throw Refusal.conflict("Somebody else has saved the page meanwhile. Their text is now below yours. "
                    + "Take from it what you need, and save again.")
                    .setting(Map.of("version", Long.toString(theirs.version()), "theirs", theirs.markdown()));
        }
    }
}
