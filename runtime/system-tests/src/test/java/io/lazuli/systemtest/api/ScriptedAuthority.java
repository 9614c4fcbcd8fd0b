package io.lazuli.systemtest.api;

import io.lazuli.api.fleet.AuthorityApi.AuthorityKeys;
import io.lazuli.api.fleet.AuthorityApi.AuthorityState;
import io.lazuli.api.fleet.AuthorityApi.EnrolledNode;
import io.lazuli.api.fleet.AuthorityApi.NodeInvitation;
import io.lazuli.api.fleet.AuthorityApi.NodeInvitations;
import io.lazuli.api.fleet.AuthorityApi.NodeInvited;
import io.lazuli.api.fleet.AuthorityApi.Rotated;
import io.lazuli.api.fleet.JoinApi.Admission;
import io.lazuli.api.fleet.JoinApi.JoinFacts;
import io.lazuli.api.fleet.JoinApi.JoinPeer;
import io.lazuli.fleet.authority.AuthorityRoutes;
import java.util.List;
import java.util.Map;

/** A cloud that keeps its CA, and has invited one machine. */
final class ScriptedAuthority {

    private ScriptedAuthority() {}

    static AuthorityRoutes routes(Script script) {
        AuthorityState state = new AuthorityState(true, "BROWSER ROOT", "", List.of(new EnrolledNode("node-1", false, "")));
        NodeInvitation invitation = new NodeInvitation("0123abcd", "open", 9, List.of("storage"), "rack-1", "");
        NodeInvitations invitations = new NodeInvitations(List.of(invitation));
        JoinPeer peer = new JoinPeer("node-1", "a", "0.1", Map.of("raft", 26_000), Map.of("admin", "https://a:10080"), 17);
        return new AuthorityRoutes(
                script.fake(AuthorityRoutes.Authority.class, Map.of("state", state, "handOver", state, "forget", state,
                        "export", new AuthorityKeys("ROOT", "ISSUER", "", ""), "rotate", new Rotated("ROOTS", "TOKEN", "01ab"))),
                script.fake(AuthorityRoutes.Joins.class, Map.of("invite", new NodeInvited("lazuli-join-x", invitation),
                        "invitations", invitations, "revoke", invitations,
                        "check", new JoinFacts("c", "node-1", 9, 23, List.of("edge"), "", List.of(peer), Map.of("raft", "why")),
                        "admit", new Admission("node-2", "CHAIN", "ROOTS", "", "", "", "KEYS", "TOKEN", "{}"))));
    }
}
