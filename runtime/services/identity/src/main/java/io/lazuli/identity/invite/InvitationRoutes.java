package io.lazuli.identity.invite;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Empty;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.identity.InvitationApi;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Fact.Guest;
import io.lazuli.identity.directory.Fact.Invitation;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.identity.directory.Urls;
import io.lazuli.identity.manage.Management;
import io.lazuli.service.projects.Project;
import java.util.Comparator;
import java.util.List;

/** The routes of invitations into projects. */
public record InvitationRoutes(Management management, Invitations invitations) {

    public void addTo(Routes routes) {
        management.serve(routes, InvitationApi.PEOPLE, (request, call) -> people(request.project()));
        management.serve(routes, InvitationApi.INVITE, this::invite);
        management.serve(routes, InvitationApi.OUTCOME, this::outcome);
        management.serve(routes, InvitationApi.UNINVITE, (request, call) ->
                invitations.lease().change(draft -> InvitationRules.uninvite(draft, request.project(), request.person())));
        management.serve(routes, InvitationApi.PROMOTE_GUEST, (request, call) -> invitations.lease().change(draft -> {
            draft.delete(Guest.class, draft.before().require(User.class, request.name()).id());
            return Empty.INSTANCE;
        }));
    }

    private InvitationApi.SentInvitation invite(InvitationApi.Invite request, Call call) {
        String url = request.invitee().url();
        if (!url.isEmpty() && Urls.parse(url).filter(any -> url.matches("https?://[^/?].*")).isEmpty()) {
            throw ApiException.invalid("the URL must be like https://team.example.org/start: in ASCII, and without a fragment");
        }
        call.note(IdentityNames.cleaned(request.invitee().mail()));
        String key = call.attempt().map(attempt -> Long.toString(attempt.request())).orElseGet(invitations.randoms()::secret);
        return invitations.send(new Invitations.Request(key, request.project(), request.invitee(),
                url.replaceFirst("^(https?://[^/?]+).*", "$1/"), call.caller().principal(),
                call.caller().signIn().map(Caller.SignIn::principalId).orElse("")));
    }

    /** Only deployments propose invitations. */
    private InvitationApi.Outcome outcome(InvitationApi.Proposed proposed, Call call) {
        String[] caller = call.caller().principal().split("/", 2);
        return new InvitationApi.Outcome(
                caller[0].equals("deployment") && invitations.wasSent(caller[1], proposed.mail(), proposed.landing()));
    }

    private InvitationApi.People people(String name) {
        Project project = invitations.project(name).orElseThrow(() -> Resource.project(name).notFound());
        Directory directory = invitations.lease().now().directory();
        List<InvitationApi.Invitation> open = directory.all(Invitation.class)
                .filter(found -> found.project().equals(name) && found.projectCreatedAtMillis() == project.createdAtMillis())
                .filter(found -> found.isOpen() && found.expiresAtMillis() > invitations.nowMillis())
                .sorted(Comparator.comparing(Invitation::mail)).map(Invitations::shown).toList();
        List<InvitationApi.Admission> admitted = InvitationRules.admissions(directory, name)
                .flatMap(grant -> directory.find(User.class, grant.holderId()).stream()
                        .map(user -> new InvitationApi.Admission(user.id(), user.name(), user.displayName(), user.mail(),
                                directory.isGuest(user.id()), grant.grant().grantedBy(), grant.grant().grantedAtMillis())))
                .sorted(Comparator.comparing(InvitationApi.Admission::user)).toList();
        return new InvitationApi.People(
                directory.policy().projectInvitations(), invitations.mailer().isOn(directory), open, admitted);
    }
}
