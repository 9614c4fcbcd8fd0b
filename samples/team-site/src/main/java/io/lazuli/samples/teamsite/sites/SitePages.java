package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.web.Post;
import java.util.List;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The start page of a site, and its settings. */
@Controller
@RequestMapping("/sites/{site}")
public final class SitePages {

    private final Sites sites;
    private final Activity activity;

    public SitePages(Sites sites, Activity activity) {
        this.sites = sites;
        this.activity = activity;
    }

    @GetMapping
    public String start(Membership member, Model model) {
        model.addAttribute("html", Markdown.toHtml(sites.startPage(member.site()).markdown()))
                .addAttribute("activity", activity.recent(List.of(member.site())));
        return "sites/start";
    }

    @GetMapping("/edit")
    @Needs(Right.EDIT)
    public String editor(Membership member, Model model) {
        model.addAttribute("page", sites.startPage(member.site()));
        return "sites/edit";
    }

    @PostMapping("/edit")
    public ResponseEntity<?> save(Membership member, Post post, @RequestParam String markdown, @RequestParam long version) {
        Site site = member.site();
        return post.once(() -> {
            sites.saveStartPage(site, markdown, version);
            activity.record(site.id(), member.actor(), "changed", "the start page", site.url());
            return site.url();
        });
    }

    @PostMapping("/name")
    @Needs(Right.OWN)
    public ResponseEntity<?> rename(Membership member, Post post, @RequestParam String name) {
        return post.once(() -> {
            sites.rename(member.site(), name);
            return member.site().url() + "/members";
        });
    }

    @PostMapping("/delete")
    @Needs(Right.OWN)
    public ResponseEntity<?> delete(Membership member, Post post, @RequestParam String confirmation) {
        if (!Typed.oneLine(confirmation).equals(member.site().name())) {
            throw Refusal.invalid("Type the site's name to delete it.").at("confirmation");
        }
        return post.once(() -> {
            sites.delete(member.site());
            return "/";
        });
    }
}
