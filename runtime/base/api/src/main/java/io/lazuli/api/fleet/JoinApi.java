package io.lazuli.api.fleet;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Reveals;
import java.util.List;
import java.util.Map;

/**
 * How a machine joins a cloud. It has no token of the management API, so its requests carry a {@link JoinProof}. They are taken
 * only over TLS. The first request binds the invitation to the machine's key, and that machine can repeat each one.
 */
public final class JoinApi {

    public static final Endpoint<CheckJoin, JoinFacts> CHECK = Endpoint.post(
            "/join/check", Permission.NONE, CheckJoin.class, JoinFacts.class,
            "Tells an invited machine what it must match, and tries its ports");

    public static final Endpoint<Join, Admission> ADMIT = Endpoint.post(
            "/join", Permission.NONE, Join.class, Admission.class,
            "Gives an invited machine its certificate, the cloud's keys and its settings").revealing(Reveals.SECRETS);

    /** The code of the 403 for an invitation that is used, expired, revoked or unknown. */
    public static final String REFUSED = "InvitationRefused";
    public static final int MAX_PROBED_PORTS = 16;

    private JoinApi() {}

    /**
     * @param secret of the invitation
     * @param publicKey of the machine: X.509 in Base64
     * @param signature of the secret by that key, in Base64
     */
    public record JoinProof(String secret, String publicKey, String signature) {}

    /**
     * @param host where the nodes will reach the machine
     * @param name of its node; empty for the next free one
     * @param ports those between nodes, by their names
     */
    public record Applicant(JoinProof proof, String host, String name, Map<String, Integer> ports) {}

    public record CheckJoin(@InBody Applicant applicant) {}

    public record Join(@InBody Applicant applicant) {}

    /**
     * @param node that answers
     * @param nowMillis of its machine, just before the answer
     * @param faultDomain empty if the invitation names none
     * @param unreachable why the answering node could not connect to a port of the machine, by the port's name
     * @param edge null unless the cloud serves at the ports 80 and 443
     */
    public record JoinFacts(String cloudName, String node, long nowMillis, int formatLevel, List<String> duties,
            String faultDomain, List<JoinPeer> peers, Map<String, String> unreachable, @Omittable JoinEdge edge) {

        public JoinFacts(String cloudName, String node, long nowMillis, int formatLevel, List<String> duties, String faultDomain,
                List<JoinPeer> peers, Map<String, String> unreachable) {
            this(cloudName, node, nowMillis, formatLevel, duties, faultDomain, peers, unreachable, null);
        }
    }

    /** @param virtualIp empty if the cloud has none */
    public record JoinEdge(String virtualIp) {}

    /**
     * A node that runs.
     *
     * @param ports those between nodes at which it listens, by their names
     * @param endpoints its addresses for clients, as the status has them
     * @param postgresMajor the highest of the cloud's databases; 0 if there is none, or if this is no storage node
     */
    public record JoinPeer(String node, String host, String version, Map<String, Integer> ports, Map<String, String> endpoints,
            int postgresMajor) {}

    /**
     * Each text but the node's name is the content of a file.
     *
     * @param certificate the chain in PEM, without the key
     * @param authorities {@code ca.pem}
     * @param browserIssuer the file of {@code lazuli.tls.issuer}; empty if the cloud has no CA for browsers
     * @param browserRoot what browsers trust; empty likewise
     */
    public record Admission(String node, String certificate, String authorities, String revoked, String browserIssuer,
            String browserRoot, String masterKeys, String adminToken, String settings) {}
}
