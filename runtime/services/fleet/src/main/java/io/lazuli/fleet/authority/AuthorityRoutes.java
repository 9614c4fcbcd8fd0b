package io.lazuli.fleet.authority;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Routes;
import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.fleet.AuthorityApi.AuthorityKeys;
import io.lazuli.api.fleet.AuthorityApi.AuthorityState;
import io.lazuli.api.fleet.AuthorityApi.InvitationTerms;
import io.lazuli.api.fleet.AuthorityApi.NodeInvitations;
import io.lazuli.api.fleet.AuthorityApi.NodeInvited;
import io.lazuli.api.fleet.AuthorityApi.Rotated;
import io.lazuli.api.fleet.AuthorityApi.RotationOrder;
import io.lazuli.api.fleet.JoinApi;
import io.lazuli.api.fleet.JoinApi.Admission;
import io.lazuli.api.fleet.JoinApi.Applicant;
import io.lazuli.api.fleet.JoinApi.JoinFacts;
import io.lazuli.kernel.Failures;
import io.lazuli.service.documents.DocumentException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/** Serves {@link AuthorityApi} and {@link JoinApi}. The operations block, so each request gets a virtual thread. */
public final class AuthorityRoutes {

    /** The server limits only requests with a token of its own. */
    private static final int MAX_CONCURRENT_JOINS = 64;

    /** What an owner does with the CA. Methods refuse by an {@link ApiException}. */
    public interface Authority {
        AuthorityState state();

        AuthorityState handOver(AuthorityKeys keys);

        AuthorityKeys export();

        AuthorityState forget(String node);

        Rotated rotate(RotationOrder order) throws IOException;
    }

    /** How machines are invited and admitted. Methods refuse by an {@link ApiException}. */
    public interface Joins {
        NodeInvited invite(InvitationTerms terms);

        NodeInvitations invitations();

        NodeInvitations revoke(String id);

        JoinFacts check(Applicant applicant);

        Admission admit(Applicant applicant) throws IOException;
    }

    private interface Operation<R> {
        R run() throws IOException;
    }

    private final Authority authority;
    private final Joins joins;
    private final Semaphore joinPermits = new Semaphore(MAX_CONCURRENT_JOINS);

    public AuthorityRoutes(Authority authority, Joins joins) {
        this.authority = authority;
        this.joins = joins;
    }

    public void addTo(Routes routes) {
        routes.serve(AuthorityApi.STATE, request -> run(authority::state));
        routes.serve(AuthorityApi.HAND_OVER, (request, call) -> runConfidential(call, () -> authority.handOver(request.keys())));
        routes.serve(AuthorityApi.EXPORT, (request, call) -> runConfidential(call, authority::export));
        routes.serve(AuthorityApi.FORGET, request -> run(() -> authority.forget(request.node())));
        routes.serve(AuthorityApi.ROTATE, (request, call) -> runConfidential(call, () -> {
            call.note("revokes " + request.order().revokedNodes());
            return authority.rotate(request.order());
        }));
        routes.serve(AuthorityApi.INVITE, (request, call) -> runConfidential(call, () -> {
            NodeInvited invited = joins.invite(request.terms());
            call.note("token " + invited.invitation().id());
            return invited;
        }));
        routes.serve(AuthorityApi.INVITATIONS, request -> run(joins::invitations));
        routes.serve(AuthorityApi.REVOKE_INVITATION, request -> run(() -> joins.revoke(request.id())));
        routes.serve(JoinApi.CHECK, (request, call) -> join(call, request.applicant(), () -> joins.check(request.applicant())));
        routes.serve(JoinApi.ADMIT, (request, call) -> join(call, request.applicant(), () -> {
            Admission admission = joins.admit(request.applicant());
            call.note("token " + Invitation.idOf(request.applicant().proof().secret()) + " admits " + admission.node());
            call.disclose();
            return admission;
        }));
    }

    private <R> CompletionStage<R> join(Call call, Applicant applicant, Operation<R> operation) {
        if (applicant.proof() == null) {
            throw ApiException.invalid("'proof' is missing");
        }
        requireConfidential(call);
        if (!joinPermits.tryAcquire()) {
            throw ApiException.busy("this node is already handling " + MAX_CONCURRENT_JOINS + " requests to join");
        }
        return run(operation).whenComplete((reply, failure) -> {
            joinPermits.release();
            if (failure != null && Failures.cause(failure) instanceof ApiException refused) {
                call.note(refused.getMessage().split("; ", 2)[0]);
            }
        });
    }

    private static <R> CompletionStage<R> runConfidential(Call call, Operation<R> operation) {
        requireConfidential(call);
        return run(operation);
    }

    private static void requireConfidential(Call call) {
        if (!call.isConfidential()) {
            throw new ApiException(403, "HttpsRequired",
                    "the cloud's keys travel only over HTTPS: begin its address with https://");
        }
    }

    private static <R> CompletionStage<R> run(Operation<R> operation) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return operation.run();
            } catch (IOException e) {
                throw new ApiException(503, "Unavailable", e.getMessage());
            } catch (DocumentException e) {
                throw e.reason() == DocumentException.Reason.CONTENDED ? ApiException.busy("too many changes come at once") : e;
            }
        }, Thread::startVirtualThread);
    }
}
