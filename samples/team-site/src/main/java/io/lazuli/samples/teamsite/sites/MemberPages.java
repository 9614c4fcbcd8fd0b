package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.people.People;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.web.Post;
import java.util.List;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** Who is in a site. */
@Controller
@RequestMapping("/sites/{site}")
public final class MemberPages {

    private final Members members;
    private final People people;
    private final Libraries libraries;
    private final Activity activity;
    private final Invitations invitations;

    public MemberPages(Members members, People people, Libraries libraries, Activity activity, Invitations invitations) {
        this.members = members;
        this.people = people;
        this.libraries = libraries;
        this.activity = activity;
        this.invitations = invitations;
    }

    @GetMapping("/members")
    public String show(Membership member, Model model) {
        model.addAttribute("members", members.of(member.site())).addAttribute("rights", Right.values())
                .addAttribute("library", libraries.state(member.site()))
                .addAttribute("invitations", member.owns() ? invitations.list(member.site()) : List.of());
        return "sites/members";
    }

    /** The site's own people, for pickers and mentions. */
    @GetMapping("/people")
    @ResponseBody
    public List<String> people(Membership member, @RequestParam(defaultValue = "") String q) {
        return people.suggest(member.site().id(), q).stream().map(Person::typed).toList();
    }

    @GetMapping("/directory")
    @Needs(Right.OWN)
    @ResponseBody
    public List<String> directory(Membership member, @RequestParam(defaultValue = "") String q) {
        return members.isGuest(member.person()) ? List.of() : members.suggest(q);
    }

    @PostMapping("/members")
    @Needs(Right.OWN)
    public ResponseEntity<?> add(Membership member, Post post, @RequestParam String who, @RequestParam Right right) {
        if (members.isGuest(member.person())) {
            throw Refusal.forbidden("You are a guest of this cloud, and cannot look up its people. Ask another owner.");
        }
        Members.Member added = members.lookUp(who, right);
        return change(member, post, "added the member", added, () -> members.put(member.site(), added));
    }

    @PostMapping("/members/right")
    @Needs(Right.OWN)
    public ResponseEntity<?> setRight(Membership member, Post post, @RequestParam String key, @RequestParam Right right) {
        Members.Member changed = members.require(member.site(), key);
        return change(member, post, "gave the right “" + right.label() + "” to", changed,
                () -> members.setRight(member.site(), changed, right));
    }

    @PostMapping("/members/remove")
    @Needs(Right.OWN)
    public ResponseEntity<?> remove(Membership member, Post post, @RequestParam String key) {
        return post.once(() -> {
            Members.Member removed = members.require(member.site(), key);
            members.remove(member.site(), removed);
            activity.record(member.site().id(), member.actor(), "removed the member", removed.name(), "");
            return List.of(member.person().memberKeys()).contains(key) ? "/" : member.site().url() + "/members";
        });
    }

    private ResponseEntity<?> change(Membership member, Post post, String verb, Members.Member subject, Runnable change) {
        String url = member.site().url() + "/members";
        return post.once(() -> {
            change.run();
            activity.record(member.site().id(), member.actor(), verb, subject.name(), url);
            return url;
        });
    }
}
