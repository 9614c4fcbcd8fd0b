package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.web.Post;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.util.UriComponentsBuilder;

/** Leads an inviter to the cloud's page and back, and the invited person into the site. */
@Controller
public final class InvitationPages {

    private static final int MAX_MAIL_LENGTH = 254;
    private static final int MAX_NAME_LENGTH = 80;
    /** The cloud checks the rest. */
    private static final Pattern MAIL = Pattern.compile("[^\\s<>,;@]+@[^\\s<>,;@]+");

    private final Invitations invitations;
    private final Members members;
    private final Activity activity;

    public InvitationPages(Invitations invitations, Members members, Activity activity) {
        this.invitations = invitations;
        this.members = members;
        this.activity = activity;
    }

    @PostMapping("/sites/{site}/invitations")
    @Needs(Right.OWN)
    public ResponseEntity<?> invite(Membership member, Post post, @RequestParam String mail,
            @RequestParam(defaultValue = "") String name, @RequestParam Right right) {
        return post.once(() -> {
            String address = addressIn(mail);
            String token = invitations.add(member, address, right);
            return pageOfCloud(address, name, Invitations.landingOf(token), member.site().url() + "/invited?token=" + token);
        });
    }

    /** For an owner of the project who owns no site. It gives no membership, so only the cloud checks a right. */
    @PostMapping("/invitations")
    public ResponseEntity<?> inviteIntoNoSite(
            Post post, @RequestParam String mail, @RequestParam(defaultValue = "") String name) {
        return post.once(() -> pageOfCloud(addressIn(mail), name, "/", "/"));
    }

    private static String addressIn(String typed) {
        String address = Typed.line(typed, "The mail address", MAX_MAIL_LENGTH);
        if (!MAIL.matcher(address).matches()) {
            throw Refusal.invalid("Type one mail address, such as carol@example.org.").at("mail");
        }
        return address;
    }

    private static String pageOfCloud(String address, String name, String landing, String back) {
        return UriComponentsBuilder.fromUriString("/.auth/invite?mail={mail}&name={name}&landing={landing}&back={back}")
                .build(address, Typed.text(Typed.oneLine(name), "The name", MAX_NAME_LENGTH), landing, back).toString();
    }

    /** The cloud's page links here. No other page can forge this GET, since it needs the token. */
    @GetMapping("/sites/{site}/invited")
    @Needs(Right.OWN)
    public ResponseEntity<?> comeBack(Membership member, @RequestParam String token, @RequestParam boolean invited) {
        invitations.open(token).map(open -> open.invitation().id()).ifPresent(id -> {
            if (invited) {
                invitations.confirm(member.site(), id);
            } else {
                invitations.delete(member.site(), id);
            }
        });
        return ResponseEntity.status(HttpStatus.SEE_OTHER).header(HttpHeaders.LOCATION, member.site().url() + "/members").build();
    }

    @PostMapping("/sites/{site}/invitations/{id}/withdraw")
    @Needs(Right.OWN)
    public ResponseEntity<?> withdraw(Membership member, Post post, @PathVariable long id) {
        return post.once(() -> {
            invitations.delete(member.site(), id);
            return member.site().url() + "/members";
        });
    }

    @GetMapping("/invitation")
    public String show(@RequestParam String token, Model model) {
        model.addAttribute("open", invitations.open(token).orElse(null)).addAttribute("token", token);
        return "sites/invitation";
    }

    /** Nobody loses a right by it. */
    @PostMapping("/invitation")
    public ResponseEntity<?> join(Person person, Post post, @RequestParam String token) {
        return post.once(() -> {
            Invitations.Open open = invitations.open(token)
                    .orElseThrow(() -> Refusal.conflict("This invitation was used or withdrawn, or has expired."));
            Site site = open.inviter().site();
            Members.Member joining = Members.member(person, open.invitation().access());
            if (members.of(site).stream()
                    .noneMatch(one -> one.memberKey().equals(joining.memberKey()) && one.access().includes(joining.access()))) {
                members.put(site, joining);
            }
            invitations.useUp(open);
            activity.record(site.id(), person.actor(), "joined by the invitation of", open.inviter().person().name(),
                    site.url() + "/members");
            return site.url();
        });
    }
}
