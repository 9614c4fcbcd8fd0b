package io.lazuli.identity.invite;

import io.lazuli.api.ApiException;
import io.lazuli.api.Resource;
import io.lazuli.api.identity.InvitationApi;
import io.lazuli.identity.credential.Credentials;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact.Invitation;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.directory.Principals;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.mail.Mail;
import io.lazuli.identity.mail.MailAddresses;
import io.lazuli.identity.mail.MailException;
import io.lazuli.identity.mail.Mailer;
import io.lazuli.identity.manage.KnownSites;
import io.lazuli.identity.token.DirectoryLease;
import io.lazuli.identity.token.IssuerAddress;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.BrowserSignIn;
import io.lazuli.security.identity.Principal;
import io.lazuli.service.identity.DeploymentSites.Site;
import io.lazuli.service.identity.LivingDeployments;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends and accepts invitations into projects. The caller checks who may invite. It blocks, and throws {@link ApiException}. */
public record Invitations(Credentials credentials, Mailer mailer, IssuerAddress address, Projects projects,
        LivingDeployments deployments, KnownSites sites) {

    public static final int LIFETIME_DAYS = 7;

    /** Of one project. Those that fail or are withdrawn count too, so it also limits the mails. */
    private static final int MAX_PER_DAY = 100;
    private static final Logger LOG = LoggerFactory.getLogger(Invitations.class);

    /**
     * @param key is the same when a request is repeated, which then sends the same link
     * @param inviterId empty for the holder of a management token
     */
    public record Request(String key, String project, InvitationApi.Invitee invitee, String homeUrl, String inviter,
            String inviterId) {}

    /** A new guest, who has yet to sign in. */
    public record Joined(User user, SessionValidity validity) {}

    @StoredName("InvitationCount")
    record InvitationCount(int count, long expiresAtMillis) implements Tickets.Ticket {}

    public InvitationApi.SentInvitation send(Request request) {
        Directory directory = lease().now().directory();
        InvitationRules.requireEnabled(directory);
        Invitation wanted = invitationOf(request, directory);
        count(request.project());
        InvitationLink made = new InvitationLink(wanted, randoms().secret(), request.invitee().url());
        InvitationLink link = lease().change(draft ->
                InvitationLink.read(draft.before(), lease().rows(), wanted.id()).orElseGet(() -> made.storeIn(draft)));
        String url = address.url() + link.pathAndQuery();
        if (!link.invitation().mailed()) {
            return new InvitationApi.SentInvitation(shown(link.invitation()), url);
        }
        try {
            mailer.send(mailOf(link.invitation(), url, mailer.senderName(directory)));
        } catch (MailException e) {
            LOG.warn("an invitation into the project {} was not sent: {}", request.project(), e.getMessage());
            lease().apply(draft -> draft.deleteInvitations(wanted::equals));
            throw new ApiException(502, "MailNotSent", "the mail could not be sent, so nobody is invited; check the address and"
                    + " try again, or ask an owner of the cloud to test the mail server");
        }
        return new InvitationApi.SentInvitation(shown(link.invitation()), null);
    }

    private Invitation invitationOf(Request request, Directory directory) {
        String mail = checkedMail(request.invitee().mail());
        Project project = project(request.project()).orElseThrow(() -> Resource.project(request.project()).notFound());
        String id = Randoms.guidOf(String.join("\n", "invitation", request.key(), project.name(), request.inviter(), mail));
        return new Invitation(id, project.name(), project.createdAtMillis(), mail,
                IdentityNames.text("the name", request.invitee().displayName()), mailer.isOn(directory), request.homeUrl(),
                request.inviter(), new Principals(directory).of(request.inviterId()).map(Principal::id).orElse(""),
                nowMillis() + TimeUnit.DAYS.toMillis(LIFETIME_DAYS), "");
    }

    /** The address as it is sent to. */
    public static String checkedMail(String text) {
        return MailAddresses.inAscii(text.strip()).filter(IdentityNames::isText)
                .orElseThrow(() -> ApiException.invalid("give one mail address, in the form name@example.org"));
    }

    private void count(String project) {
        InvitationCount none = new InvitationCount(0, nowMillis() + TimeUnit.DAYS.toMillis(1));
        InvitationCount before = credentials.tickets().getAndUpdate(InvitationCount.class, project,
                known -> known.or(() -> Optional.of(none)).map(
                        sent -> new InvitationCount(Math.min(sent.count() + 1, MAX_PER_DAY), sent.expiresAtMillis())))
                .orElse(none);
        if (before.count() >= MAX_PER_DAY) {
            throw Draft.limitReached(MAX_PER_DAY, "invitations into a project in a day");
        }
    }

    /**
     * It has no free text of the inviter, so nobody sends messages of their own in the cloud's name. It names the deployment and
     * not its host, because a project can claim any host name, and mail programs would make that a link.
     */
    private Mail mailOf(Invitation invitation, String url, String cloudName) {
        Optional<String> site = sites.siteOf(invitation).map(Site::deployment);
        String subject = "An invitation to " + site.map(name -> name + " at ").orElse("") + cloudName;
        return new Mail(invitation.mail(), subject, String.join("\n\n",
                summary(invitation, site) + " To accept, open this link:", url,
                "There you create an account at " + cloudName + ", or sign in with one that you have. The link is for you"
                        + " alone, and works for " + LIFETIME_DAYS + " days.",
                "If you did not expect this, ignore it. No account is made without you.\n"));
    }

    /** Says who invites to what. A guest chooses the own display name, so that is not used. */
    public String summary(Invitation invitation) {
        return summary(invitation, sites.siteOf(invitation).map(site -> KnownSites.hostOf(site.url())));
    }

    private String summary(Invitation invitation, Optional<String> site) {
        Directory directory = lease().last().directory();
        return directory.find(User.class, invitation.inviterId())
                .map(user -> user.displayName().isEmpty() || directory.isGuest(user.id()) ? user.name() : user.displayName())
                .map(name -> name + " has invited you").orElse("You are invited") + " to "
                + site.map(name -> name + ", a site of ").orElse("") + "the project “" + invitation.project() + "”.";
    }

    /** An invitation that stands, or one that was accepted and still leads its user to the landing. */
    public Optional<InvitationLink> open(String token) {
        Directory directory = lease().now().directory();
        return InvitationLink.read(directory, lease().rows(), token.strip().split("\\.", 2)[0])
                .filter(link -> Randoms.same(link.token(), token.strip()) && counts(directory, link.invitation()));
    }

    /** Whether the deployment's project has an invitation to the address that leads to this path of an application. */
    boolean wasSent(String deployment, String mail, String landing) {
        String project = Blocking.await(deployments.find(deployment))
                .orElseThrow(() -> Resource.deployment(deployment).notFound()).project();
        Optional<String> address = MailAddresses.inAscii(mail.strip());
        Directory directory = lease().now().directory();
        return directory.all(Invitation.class)
                .filter(found -> found.project().equals(project) && address.equals(Optional.of(found.mail())))
                .flatMap(found -> InvitationLink.read(directory, lease().rows(), found.id()).stream())
                .anyMatch(link -> link.landsAt(landing));
    }

    private boolean counts(Directory directory, Invitation invitation) {
        return (invitation.isOpen() ? InvitationRules.stands(directory, invitation, nowMillis())
                : nowMillis() < invitation.expiresAtMillis()) && project(invitation.project())
                        .filter(project -> project.createdAtMillis() == invitation.projectCreatedAtMillis()).isPresent();
    }

    public void accept(Invitation invitation, String userId) {
        lease().apply(draft -> {
            if (!acceptedBy(draft, invitation).equals(userId)) {
                InvitationRules.admit(draft, invitation.id(), draft.before().require(User.class, userId), nowMillis());
            }
        });
    }

    /** Makes the guest and uses the invitation up, in one commit. It is empty if another request was first. */
    public Optional<Joined> acceptAsGuest(Invitation invitation, String displayName, String password) {
        String hash = credentials.passwords().hash(password);
        String id = randoms().guid();
        return lease().change(draft -> {
            if (!acceptedBy(draft, invitation).isEmpty()) {
                return Optional.empty();
            }
            User user = InvitationRules.createGuest(draft, invitation, id, displayName, nowMillis());
            InvitationRules.admit(draft, invitation.id(), user, nowMillis());
            return Optional.of(new Joined(user, credentials.replacePassword(draft, id, hash)));
        });
    }

    private static String acceptedBy(Draft draft, Invitation invitation) {
        return draft.before().find(Invitation.class, invitation.id()).orElseThrow(InvitationRules::ended).acceptedBy();
    }

    /** The project that has the site's deployment now. */
    public String projectOf(BrowserSignIn.Site site) {
        String name = site.audience().substring(Audiences.ofDeployment("").length());
        return Blocking.await(deployments.find(name)).filter(found -> found.createdAtMillis() == site.sinceMillis())
                .orElseThrow(() -> Resource.deployment(name).notFound()).project();
    }

    Optional<Project> project(String name) {
        return Blocking.await(projects.list()).stream().filter(project -> project.name().equals(name) && !project.closing())
                .findAny();
    }

    static InvitationApi.Invitation shown(Invitation invitation) {
        return new InvitationApi.Invitation(invitation.id(), invitation.mail(), invitation.displayName(), invitation.mailed(),
                invitation.inviter(), invitation.expiresAtMillis());
    }

    DirectoryLease lease() {
        return credentials.keys().lease();
    }

    Randoms randoms() {
        return credentials.keys().randoms();
    }

    long nowMillis() {
        return credentials.keys().clock().epochMillis();
    }
}
