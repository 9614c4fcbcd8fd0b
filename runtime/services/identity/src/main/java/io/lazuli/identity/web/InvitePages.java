package io.lazuli.identity.web;

import io.lazuli.api.ApiException;
import io.lazuli.api.identity.InvitationApi;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.directory.Urls;
import io.lazuli.identity.invite.InvitationRules;
import io.lazuli.identity.invite.Invitations;
import io.lazuli.identity.manage.KnownSites;
import io.lazuli.identity.token.SiteSignIn;
import io.lazuli.security.identity.Admissions;
import io.lazuli.security.identity.BrowserSignIn.Proposal;
import io.lazuli.security.identity.Principal;
import java.util.Map;
import java.util.function.Function;

/** The pages on which an owner of a project confirms an invitation that an application has proposed. It blocks. */
record InvitePages(Issuer issuer, Authorizations visits) {

    WebReply ask(Browser browser) {
        return visits.forSignedIn(browser, "the invitation", person -> {
            Proposal proposal = proposalOf(browser);
            return asOwner(browser, proposal, person.user(), project -> question(browser, proposal, project));
        });
    }

    private WebReply question(Browser browser, Proposal proposal, String project) {
        boolean byMail = issuer.mailer().isOn(issuer.lease().last().directory());
        String name = IdentityNames.cleaned(proposal.name());
        return visits.page("Invite somebody").text("Invite " + (name.isEmpty() ? "this person" : name) + " to "
                        + KnownSites.hostOf(proposal.site().origin()) + "?")
                .code(Invitations.checkedMail(proposal.mail()))
                .text("Whoever accepts can sign in to the applications of the project “" + project + "”.")
                .ownForm(SiteSignIn.INVITE_PATH, browser, Map.of("proposal", browser.request().get("proposal")))
                .submitOrCancel(byMail ? "Send invitation" : "Make a link")
                .hint("Go on only if you have begun this yourself, and the address is right.").reply(200);
    }

    WebReply send(Browser browser) {
        Proposal proposal = proposalOf(browser);
        if (!browser.request().get("cancel").isEmpty()) {
            return WebReply.redirect(back(proposal, false));
        }
        Principal inviter = browser.signedIn().orElseThrow(Authorizations::expired).user();
        String origin = proposal.site().origin();
        InvitationApi.Invitee invitee =
                new InvitationApi.Invitee(proposal.mail(), IdentityNames.cleaned(proposal.name()), origin + proposal.landing());
        return asOwner(browser, proposal, inviter, project -> {
            InvitationApi.SentInvitation sent = issuer.invitations().send(new Invitations.Request(
                    browser.request().get("proposal"), project, invitee, origin + proposal.home(), inviter.text(), inviter.id()));
            issuer.trail().changedIn(project, browser.request(), inviter.text(), "invited " + sent.invitation().mail());
            return result(sent).link("Go back", back(proposal, true)).reply(200);
        });
    }

    private Page result(InvitationApi.SentInvitation sent) {
        String mail = sent.invitation().mail();
        String lifetime = " It works for one person, for " + Invitations.LIFETIME_DAYS + " days.";
        return sent.link() == null ? visits.page("Invitation sent").text("A link is on its way to " + mail + "." + lifetime)
                : visits.page("Pass this link on").text("This cloud sends no mail. Copy the link now, and send it to " + mail
                        + " yourself." + lifetime).copyField("Link", "link", sent.link());
    }

    /** @param step gets the project. Each refusal leads back to the application */
    private WebReply asOwner(Browser browser, Proposal proposal, Principal user, Function<String, WebReply> step) {
        try {
            InvitationRules.requireEnabled(issuer.lease().now().directory());
            String project = issuer.invitations().projectOf(proposal.site());
            if (!InvitationRules.owns(user, project)) {
                issuer.trail().refused(browser.request(), user.text(), 403, "Forbidden");
                throw new ApiException(403, "Forbidden", "only an owner of this application's project can invite people, and "
                        + Authorizations.nameOf(user) + " is not one; ask an owner to do it");
            }
            if (!proposal.admitsInvited()) {
                throw new ApiException(409, "GroupsOnly", "this application lets in only some groups; add " + Admissions.GROUP
                        + " to its sign-in-groups, so that invited people pass too");
            }
            return step.apply(project);
        } catch (ApiException refusal) {
            return visits.page("Nobody was invited").problem(refusal.getMessage()).link("Go back", back(proposal, false))
                    .reply(refusal.status());
        }
    }

    private Proposal proposalOf(Browser browser) {
        return issuer.cipher().open(SiteSignIn.SiteProposal.class, browser.request().get("proposal"))
                .orElseThrow(() -> OAuthException.invalidRequest("this page has expired; go back, and invite again")).proposal();
    }

    private static String back(Proposal proposal, boolean invited) {
        String[] parts = proposal.back().split("#", 2);
        return proposal.site().origin() + Urls.with(parts[0], Map.of("invited", invited ? "yes" : "no"))
                + (parts.length == 2 ? "#" + parts[1] : "");
    }
}
