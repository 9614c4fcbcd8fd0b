package io.lazuli.fleet.authority;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fleet.JoinApi;
import io.lazuli.kernel.files.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a cloud stores about its CA, as one document. Methods decide, and refuse by an {@link ApiException}.
 *
 * @param revoked serial numbers that the cloud's list of revocations must have
 * @param lastNumber of the names {@code node-N}, which are not given twice
 */
record CaState(CaState.Ca ca, Map<String, Enrollment> nodes, List<Invitation> invitations, List<String> revoked, int lastNumber,
        Rotation rotation) {

    static final CaState NONE = new CaState(new Ca("", "", "", ""), Map.of(), List.of(), List.of(), 0, Rotation.NONE);
    static final int MAX_INVITATIONS = 100;
    /** The envelopes of so many fit into the document. */
    static final int MAX_NODES = 200;

    private static final Pattern NUMBERED = Pattern.compile("node-(\\d{1,6})");

    /**
     * @param pin of the issuing certificate
     * @param sealedIssuers their keys; empty until a rotation has changed the master key
     */
    record Ca(String pin, String root, String browserRoot, String sealedIssuers) {

        String authorities() {
            return root + browserRoot;
        }
    }

    static CaState parse(Optional<String> stored) {
        return stored.map(text -> ApiJson.read(text, CaState.class)).orElse(NONE);
    }

    String text() {
        return new String(ApiJson.write(this), StandardCharsets.UTF_8);
    }

    /** Nodes and invitations of another CA are void. */
    CaState keeping(Ca given) {
        requireNoRotation();
        return given.pin.equals(ca.pin) ? new CaState(given, nodes, invitations, revoked, lastNumber, rotation)
                : new CaState(given, Map.of(), List.of(), List.of(), lastNumber, rotation);
    }

    /** Until a rotation has ended, a thief may hold the rights of an owner. */
    void requireNoRotation() {
        if (rotation.underWay()) {
            throw new ApiException(409, "RotationUnderWay", "the CA is being replaced; 'lazuli certs status' shows how far");
        }
    }

    CaState invite(Invitation invitation) {
        requireNoRotation();
        List<Invitation> all = new ArrayList<>(invitations);
        all.remove(invitation);
        if (all.size() >= MAX_INVITATIONS) {
            all.remove(all.stream().filter(old -> old.revoked() || old.hasExpired(invitation.madeAtMillis())).findFirst()
                    .orElseThrow(() -> new ApiException(409, "TooManyInvitations",
                            "a cloud invites at most " + MAX_INVITATIONS + " machines in an hour; revoke unused tokens")));
        }
        all.add(invitation);
        return new CaState(ca, nodes, all, revoked, lastNumber, rotation);
    }

    CaState revokeInvitation(String id) {
        if (invitations.stream().noneMatch(one -> one.id().equals(id))) {
            throw new ApiException(404, "InvitationNotFound", "there is no such invitation; 'lazuli node invitations' lists all");
        }
        return changing(one -> one.id().equals(id), Invitation::revoke);
    }

    /** The invitation that admits the machine with this key. The refusal quotes no secret. */
    Invitation invitationFor(String secret, String publicKey, long nowMillis) {
        String hash = Sha256.of(secret);
        Invitation found = invitations.stream().filter(one -> one.secretHash().equals(hash)).findFirst()
                .orElseThrow(() -> refused("the token is unknown"));
        found.refusal(publicKey, nowMillis).ifPresent(why -> {
            throw refused("the token " + found.id() + " " + why);
        });
        return found;
    }

    static ApiException refused(String why) {
        return new ApiException(403, JoinApi.REFUSED, why + "; 'lazuli node invite' makes another");
    }

    CaState claim(String secret, String publicKey, long nowMillis) {
        return changing(invitationFor(secret, publicKey, nowMillis)::equals, one -> one.boundTo(publicKey, one.node()));
    }

    /**
     * A machine that repeats its request keeps its name.
     *
     * @param wanted empty for the next free name
     * @param known all nodes that the cloud remembers
     * @param running those of them that run
     */
    String nameFor(String publicKey, String wanted, Set<String> known, Set<String> running) {
        Optional<String> given = nodes.keySet().stream().filter(node -> nodes.get(node).publicKey().equals(publicKey)).findAny();
        if (given.isPresent() && !wanted.isEmpty() && !wanted.equals(given.get())) {
            throw new ApiException(409, "NodeNameTaken", "this machine was admitted as " + given.get() + "; leave out its name");
        }
        if (given.isEmpty() && (nodes.containsKey(wanted) || running.contains(wanted))) {
            throw new ApiException(409, "NodeNameTaken", "the cloud has a node " + wanted + "; choose another name");
        }
        int highest = known.stream().mapToInt(CaState::numberOf).reduce(Math.max(lastNumber, nodes.size()), Math::max);
        return given.orElse(wanted.isEmpty() ? "node-" + (highest + 1) : wanted);
    }

    private static int numberOf(String node) {
        Matcher numbered = NUMBERED.matcher(node);
        return numbered.matches() ? Integer.parseInt(numbered.group(1)) : 0;
    }

    /** @param invitation of {@link #invitationFor} */
    CaState admit(Invitation invitation, String node, String publicKey, String serial) {
        if (!nodes.containsKey(node) && nodes.size() >= MAX_NODES) {
            throw new ApiException(409, "TooManyNodes", "a cloud that keeps its CA has at most " + MAX_NODES + " nodes");
        }
        if (nodes.containsKey(node) && nodes.get(node).serials().size() >= Enrollment.MAX_SERIALS) {
            throw refused("this machine has got " + Enrollment.MAX_SERIALS + " certificates");
        }
        return changing(invitation::equals, one -> one.boundTo(publicKey, node))
                .enroll(node, new Enrollment(publicKey, List.of(serial), false, "", ""));
    }

    /** It is unchanged for a revoked node. During a rotation no node and no key is added. */
    CaState enroll(String node, Enrollment told) {
        boolean known = nodes.containsKey(node) && nodes.get(node).publicKey().equals(told.publicKey());
        if (revoked.contains(told.serials().getLast()) || (rotation.underWay() && !known)) {
            return this;
        }
        Map<String, Enrollment> all = new TreeMap<>(nodes);
        all.merge(node, told, (earlier, later) -> later.after(earlier));
        return new CaState(ca, all, invitations, revoked, Math.max(lastNumber, numberOf(node)), rotation);
    }

    /** Revokes the certificates and invitations of these nodes. */
    CaState without(Set<String> gone) {
        Map<String, Enrollment> rest = new TreeMap<>(nodes);
        Stream<String> serials = gone.stream().map(nodes::get).filter(Objects::nonNull).flatMap(node -> node.serials().stream());
        rest.keySet().removeAll(gone);
        return new CaState(ca, rest, invitations, Stream.concat(revoked.stream(), serials).toList(), lastNumber, rotation)
                .changing(one -> gone.contains(one.node()), Invitation::revoke).advance(ca, rotation.without(gone));
    }

    /** It replaces a rotation that is under way, whose secrets a further stolen node would have. */
    CaState rotate(Ca fresh, Rotation begun) {
        return new CaState(fresh, nodes, invitations, revoked, lastNumber, begun).changing(any -> true, Invitation::revoke);
    }

    CaState stepTaken(String node, Rotation seen) {
        return advance(ca, rotation.taken(node, seen));
    }

    CaState masterKeyChanged(Rotation seen, String sealedIssuers) {
        return rotation.idHash().equals(seen.idHash())
                ? advance(new Ca(ca.pin, ca.root, ca.browserRoot, sealedIssuers), rotation) : this;
    }

    private CaState advance(Ca next, Rotation further) {
        boolean ended = further.step() == Rotation.Step.DONE && !next.sealedIssuers.isEmpty();
        return new CaState(next, nodes, invitations, revoked, lastNumber, ended ? Rotation.NONE : further);
    }

    Set<String> publicKeys() {
        return nodes.values().stream().map(Enrollment::publicKey).collect(Collectors.toSet());
    }

    private CaState changing(Predicate<Invitation> which, UnaryOperator<Invitation> change) {
        return new CaState(ca, nodes, invitations.stream().map(one -> which.test(one) ? change.apply(one) : one).toList(),
                revoked, lastNumber, rotation);
    }
}
