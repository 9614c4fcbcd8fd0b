package io.lazuli.samples.teamsite.items;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** One search over the rows, documents, comments and start pages of all sites that a person may read. */
@Controller
public final class SearchPages {

    private static final int PAGE_SIZE = 20;
    private static final int MAX_PAGES = 25;

    /** @param place such as "Sales › Contacts" */
    public record Hit(String title, String url, String icon, String place, Passage passage) {}

    record Found(long id, long siteId, Item.Kind kind, String title, String place, String excerpt) {}

    record FoundPage(long id, String startPage) {}

    private final Db db;
    private final Sites sites;

    public SearchPages(Db db, Sites sites) {
        this.db = db;
        this.sites = sites;
    }

    @GetMapping("/search")
    public String search(Person person, Model model, @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "") String in, @RequestParam(defaultValue = "1") int page) {
        List<Site> readable = sites.of(person).stream().map(Membership::site).toList();
        Map<Long, Site> searched = readable.stream().filter(site -> in.isEmpty() || site.slug().equals(in))
                .collect(Collectors.toMap(Site::id, site -> site));
        Words.Query query = Words.Query.of(q);
        int number = Math.clamp(page, 1, MAX_PAGES);
        List<Hit> hits = new ArrayList<>();
        boolean more = false;
        if (!query.isEmpty() && !searched.isEmpty()) {
            if (number == 1) {
                hits.addAll(startPages(searched, query));
            }
            List<Hit> items = items(searched, query, (number - 1) * PAGE_SIZE);
            more = items.size() > PAGE_SIZE && number < MAX_PAGES;
            items.stream().limit(PAGE_SIZE).forEach(hits::add);
        }
        model.addAttribute("q", q).addAttribute("searchedSlug", in).addAttribute("readable", readable)
                .addAttribute("hits", hits).addAttribute("page", number).addAttribute("more", more);
        return "sites/search";
    }

    private List<Hit> startPages(Map<Long, Site> searched, Words.Query query) {
        return db.sql("select id, start_page from sites where id = any (?) and words @@ ?::tsquery order by sort_key limit ?",
                ids(searched), query.literal(), PAGE_SIZE).query(FoundPage.class).list().stream()
                .map(found -> new Hit(searched.get(found.id()).name(), searched.get(found.id()).url(), "home", "Start page",
                        Passage.of(found.startPage(), query))).toList();
    }

    /** Matches in the title come first, those in the typed spelling before others, and then the newest. */
    private List<Hit> items(Map<Long, Site> searched, Words.Query query, int offset) {
        return db.inTransaction(() -> {
            // The planner does not count the cost of unpacking long texts, and would rather read them all than the index.
            db.sql("set local enable_seqscan = off").update();
            return db.sql("""
                    select i.id, site_id, kind, title, place, excerpt || ' ' || comment_excerpt as excerpt from (
                        select id, (title_words @@ ?::tsquery)::int + (title_words @@ ?::tsquery)::int as in_title, changed_at
                        from items
                        where (title_words || text_words || comment_words) @@ ?::tsquery and site_id + 0 = any (?) and not deleted
                        order by 2 desc, 3 desc, 1 desc offset ? limit ?) hit join items i on i.id = hit.id
                    order by hit.in_title desc, hit.changed_at desc, hit.id desc""",
                    query.asTyped().literal(), query.literal(), query.literal(), ids(searched), offset, PAGE_SIZE + 1)
                    .query(Found.class).list();
        }).stream().map(found -> hit(found, searched.get(found.siteId()), query)).toList();
    }

    private static Hit hit(Found found, Site site, Words.Query query) {
        boolean row = found.kind() == Item.Kind.ROW;
        String place = row ? found.place() : ("Documents/" + found.place()).replaceFirst("/$", "").replace("/", " › ");
        return new Hit(found.title(), found.kind().url(site, found.id()), row ? "list" : "file", site.name() + " › " + place,
                Passage.of(found.excerpt(), query));
    }

    private static long[] ids(Map<Long, Site> sites) {
        return sites.keySet().stream().mapToLong(Long::longValue).toArray();
    }
}
