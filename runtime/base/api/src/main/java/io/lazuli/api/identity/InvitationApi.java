package io.lazuli.api.identity;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.project.ProjectApi;
import java.util.List;

/** The people whom the owners of a project invite into it. */
public final class InvitationApi {

    public static final Endpoint<ProjectApi.OfProject, People> PEOPLE = Endpoint.get(
            "/projects/{project}/people", Permission.OWN, ProjectApi.OfProject.class, People.class,
            "Lists the open invitations of a project, and who has accepted one").on(Target.PROJECT);
    public static final Endpoint<Invite, SentInvitation> INVITE = Endpoint.post(
            "/projects/{project}/people", Permission.OWN, Invite.class, SentInvitation.class,
            "Invites somebody into a project, by mail or by a link").on(Target.PROJECT).answering(201)
            .revealing(Reveals.SECRETS);
    public static final Endpoint<Uninvite, Uninvited> UNINVITE = Endpoint.delete(
            "/projects/{project}/people/{person}", Permission.OWN, Uninvite.class, Uninvited.class,
            "Ends a person's invitations and admission, and a guest's grants in the project").on(Target.PROJECT);
    public static final Endpoint<UserApi.OfName, Empty> PROMOTE_GUEST = Endpoint.post(
            "/users/{name}/promote", Permission.OWN, UserApi.OfName.class, Empty.class, "Makes a guest a full user");

    public static final Endpoint<Proposed, Outcome> OUTCOME = Endpoint.get(
            "/proposed-invitation", Permission.READ, Proposed.class, Outcome.class,
            "Tells a deployment's identity whether an invitation that it has proposed was sent").on(Target.ANY);

    private InvitationApi() {}

    /** The parameters that the application has given to {@code /.auth/invite}. */
    public record Proposed(@InQuery String mail, @InQuery String landing) {

        @Override
        public String toString() {
            return "Proposed[" + mail + "]";
        }
    }

    /** @param sent whether the caller is a deployment whose project has this invitation, open or accepted */
    public record Outcome(boolean sent) {}

    /**
     * @param enabled whether the sign-in policy allows invitations
     * @param byMail whether the cloud has a mail server
     */
    public record People(boolean enabled, boolean byMail, List<Invitation> invitations, List<Admission> admissions) {}

    /** @param mailed whether its link went only to the address */
    public record Invitation(
            String id, String mail, String displayName, boolean mailed, String invitedBy, long expiresAtMillis) {}

    /** @param id of the user */
    public record Admission(
            String id, String user, String displayName, String mail, boolean guest, String invitedBy, long acceptedAtMillis) {}

    public record Invite(@InPath @Named(Name.PROJECT) String project, @InBody Invitee invitee) {}

    /** @param url where the invitee ends; may be empty */
    public record Invitee(String mail, String displayName, String url) {}

    /** @param link is left out if it was mailed */
    public record SentInvitation(Invitation invitation, @Omittable String link) {

        @Override
        public String toString() {
            return "SentInvitation[" + invitation + "]";
        }
    }

    /** @param person a mail address, the name or id of a user, or the id of an invitation */
    public record Uninvite(@InPath @Named(Name.PROJECT) String project, @InPath String person) {}

    /** @param warnings name the rights that stay */
    public record Uninvited(int invitationCount, int admissionCount, List<String> warnings) {}
}
