package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Settings;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.web.Post;
import java.util.List;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The first page, and what only the owners of the whole deployment do. */
@Controller
public final class HomePages {

    private final Sites sites;
    private final Members members;
    private final Libraries libraries;
    private final Activity activity;
    private final Settings settings;

    public HomePages(Sites sites, Members members, Libraries libraries, Activity activity, Settings settings) {
        this.sites = sites;
        this.members = members;
        this.libraries = libraries;
        this.activity = activity;
        this.settings = settings;
    }

    @GetMapping("/")
    public String home(Person person, Model model) {
        List<Membership> memberships = sites.of(person);
        List<Site> own = memberships.stream().map(Membership::site).toList();
        model.addAttribute("memberships", memberships).addAttribute("activity", activity.recent(own))
                .addAttribute("makesSites", makesSites(person)).addAttribute("ownersGroup", settings.ownersGroup())
                .addAttribute("others", !makesSites(person) ? List.of() : sites.all().stream().filter(site -> memberships.stream()
                        .noneMatch(membership -> membership.owns() && membership.site().equals(site))).toList());
        return "sites/home";
    }

    @PostMapping("/sites")
    public ResponseEntity<?> create(
            Person person, Post post, @RequestParam String name, @RequestParam(defaultValue = "") String slug) {
        requireMaker(person);
        return post.once(() -> {
            Site site = sites.create(name, slug);
            members.put(site, Members.member(person, Right.OWN));
            activity.record(site.id(), person.actor(), "made the site", site.name(), site.url());
            libraries.create(site);
            return site.url();
        });
    }

    /** For a site whose owners have left. Its members see that it has happened. */
    @PostMapping("/take-over")
    public ResponseEntity<?> takeOver(Person person, Post post, @RequestParam long id) {
        requireMaker(person);
        Site site = sites.byId(id).orElseThrow(Refusal::notFound);
        return post.once(() -> {
            members.put(site, Members.member(person, Right.OWN));
            activity.record(site.id(), person.actor(), "took over as an owner of", site.name(), site.url() + "/members");
            return site.url() + "/members";
        });
    }

    private boolean makesSites(Person person) {
        return person.groups().contains(settings.ownersGroup());
    }

    private void requireMaker(Person person) {
        if (!makesSites(person)) {
            throw Refusal.forbidden("Only the group “" + settings.ownersGroup() + "” may do this.");
        }
    }
}
