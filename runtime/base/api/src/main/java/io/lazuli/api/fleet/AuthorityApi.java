package io.lazuli.api.fleet;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.Permission;
import io.lazuli.api.Reveals;
import java.util.List;

/** The CA that a cloud keeps, and the invitations by which it admits machines. */
public final class AuthorityApi {

    public static final Endpoint<Empty, AuthorityState> STATE = Endpoint.get(
            "/authority", Permission.READ, Empty.class, AuthorityState.class,
            "Tells whether the cloud keeps its CA, and how far a rotation is");

    public static final Endpoint<HandOver, AuthorityState> HAND_OVER = Endpoint.put(
            "/authority", Permission.OWN, HandOver.class, AuthorityState.class, "Gives the cloud the key of its CA");

    public static final Endpoint<Empty, AuthorityKeys> EXPORT = Endpoint.get(
            "/authority/keys", Permission.OWN, Empty.class, AuthorityKeys.class, "Shows the key of the cloud's CA")
            .revealing(Reveals.SECRETS);

    public static final Endpoint<Rotate, Rotated> ROTATE = Endpoint.post(
            "/authority/rotation", Permission.OWN, Rotate.class, Rotated.class,
            "Revokes nodes, and replaces the CA, the master key and the admin token").revealing(Reveals.SECRETS);

    public static final Endpoint<OfEnrolledNode, AuthorityState> FORGET = Endpoint.delete(
            "/authority/nodes/{node}", Permission.OWN, OfEnrolledNode.class, AuthorityState.class,
            "Revokes the certificates of a node that has left");

    public static final Endpoint<InviteNode, NodeInvited> INVITE = Endpoint.post(
            "/node-invitations", Permission.OWN, InviteNode.class, NodeInvited.class,
            "Makes a token that admits one machine within an hour").revealing(Reveals.SECRETS);

    public static final Endpoint<Empty, NodeInvitations> INVITATIONS = Endpoint.get(
            "/node-invitations", Permission.OWN, Empty.class, NodeInvitations.class, "Lists the recent invitations of machines");

    public static final Endpoint<OfNodeInvitation, NodeInvitations> REVOKE_INVITATION = Endpoint.delete(
            "/node-invitations/{id}", Permission.OWN, OfNodeInvitation.class, NodeInvitations.class,
            "Revokes the invitation of a machine");

    /** The code of the 409 of a cloud that does not keep its CA. */
    public static final String NOT_KEPT = "AuthorityNotKept";

    private AuthorityApi() {}

    /**
     * @param browserRoot what browsers trust, in PEM; empty if the cloud has no CA for them
     * @param rotation the step that is under way; empty if none is
     */
    public record AuthorityState(boolean kept, String browserRoot, String rotation, List<EnrolledNode> nodes) {}

    /**
     * @param awaited whether a rotation waits for it
     * @param problem why it cannot take new keys; empty if it can
     */
    public record EnrolledNode(String node, boolean awaited, String problem) {}

    /** All are PEM, and an issuer has its key. The last two are empty if there is no CA for browsers. */
    public record AuthorityKeys(String root, String issuer, String browserRoot, String browserIssuer) {}

    public record HandOver(@InBody AuthorityKeys keys) {}

    /** @param id chosen by the client; a request with the id of the last rotation begins no other */
    public record RotationOrder(String id, List<String> revokedNodes) {}

    public record Rotate(@InBody RotationOrder order) {}

    /** @param authorities the new {@code ca.pem} */
    public record Rotated(String authorities, String adminToken, String masterKeyId) {}

    public record OfEnrolledNode(@InPath String node) {}

    /**
     * @param duties empty for all
     * @param faultDomain empty for none
     */
    public record InvitationTerms(List<String> duties, String faultDomain) {}

    public record InviteNode(@InBody InvitationTerms terms) {}

    public record NodeInvited(String token, NodeInvitation invitation) {}

    /**
     * @param state open, claimed, used, expired or revoked
     * @param node that it has admitted; empty before
     */
    public record NodeInvitation(
            String id, String state, long expiresAtMillis, List<String> duties, String faultDomain, String node) {}

    public record NodeInvitations(List<NodeInvitation> invitations) {}

    public record OfNodeInvitation(@InPath String id) {}
}
