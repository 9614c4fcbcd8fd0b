package io.lazuli.net.certificate;

import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.NodeId;
import java.net.InetAddress;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate authority (CA) of a cloud, as far as it has a key. Clients trust a root whose key was thrown away after it had
 * signed this one. Both carry the name constraints: Java ignores those of a root, and obeys those further down.
 */
public record Issuer(Identity identity) {

    /** Every CA with constraints permits these. */
    public static final List<String> THIS_MACHINE = List.of("localhost", "127.0.0.0/8", "::1/128");

    private static final String NAME_PREFIX = "CN=Lazuli issuing CA ";
    private static final Duration AUTHORITY_LIFE = Duration.ofDays(20 * 365);
    /** Apple's systems refuse a server's certificate that lasts more than 825 days. */
    private static final Duration SERVER_LIFE = Duration.ofDays(365);
    private static final Duration SERVER_BACKDATING = Duration.ofDays(30);
    /** A clock that has lost its time begins in 1970. Some libraries take the time 0 for an error. */
    private static final Instant ALWAYS = Instant.EPOCH.plusSeconds(1);
    private static final SecureRandom RANDOM = new SecureRandom();

    /** @param root what clients trust */
    public record Founded(X509Certificate root, Issuer issuer) {}

    /**
     * Makes a new CA.
     *
     * @param permitted domains and address ranges, outside of which clients refuse its certificates; empty for no constraint
     * @throws IllegalArgumentException if one is neither
     */
    public static Founded found(List<String> permitted, Instant now) {
        List<String> constraints =
                permitted.isEmpty() ? List.of() : Stream.concat(THIS_MACHINE.stream(), permitted.stream()).toList();
        // Clients confuse two CAs of the same name.
        String id = HexFormat.of().toHexDigits(RANDOM.nextInt());
        X500Principal rootName = new X500Principal("CN=Lazuli root CA " + id);
        KeyPair rootKeys = PrivateKeys.generate();
        KeyPair keys = PrivateKeys.generate();
        CertificateSigner signer = new CertificateSigner(rootName, rootKeys);
        Instant end = now.plus(AUTHORITY_LIFE);
        X509Certificate root = signer.signAuthority(rootName, rootKeys.getPublic(), ALWAYS, end, constraints);
        X509Certificate own =
                signer.signAuthority(new X500Principal(NAME_PREFIX + id), keys.getPublic(), ALWAYS, end, constraints);
        return new Founded(root, new Issuer(new Identity(List.of(own), keys.getPrivate())));
    }

    /**
     * Makes a key and a certificate by which a node proves itself, as a server and as a client.
     *
     * @throws IllegalArgumentException if a host is malformed or not permitted
     */
    public Identity issueToNode(NodeId node, List<String> hosts, Instant end) {
        KeyPair keys = PrivateKeys.generate();
        return new Identity(certifyNode(node, hosts, keys.getPublic(), end), keys.getPrivate());
    }

    /** The same for a key that the node has made itself. Returns the chain. */
    public List<X509Certificate> certifyNode(NodeId node, List<String> hosts, PublicKey key, Instant end) {
        // The tools on a node's own machine call it by this name.
        List<String> names = Stream.concat(hosts.stream(), Stream.of("localhost")).toList();
        return certify("CN=" + Certificates.NODE + ",OU=" + node.value(), names, key, ALWAYS, end, true);
    }

    /** The same for one name of a server. Nodes do not take this certificate for that of a node. */
    public Identity issueToServer(String host, Instant now) {
        // Java sends no name without a dot, so its client of localhost is known only by the address.
        boolean loopback = AddressRange.address(host).filter(InetAddress::isLoopbackAddress).isPresent();
        List<String> names = loopback && permits("localhost") ? List.of(host, "localhost") : List.of(host);
        KeyPair keys = PrivateKeys.generate();
        return new Identity(certify("CN=Lazuli server", names, keys.getPublic(), now.minus(SERVER_BACKDATING),
                now.plus(SERVER_LIFE), false), keys.getPrivate());
    }

    /** Whether a certificate names the CA of some cloud as its issuer. That proves nothing. */
    public static boolean isNamedBy(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().getName().startsWith(NAME_PREFIX);
    }

    /** The domains and address ranges of its constraints. Empty if it has none. */
    public List<String> permitted() {
        return permittedBy(identity.certificate());
    }

    /** The same of any CA's certificate. */
    public static List<String> permittedBy(X509Certificate authority) {
        return CertificateSigner.permittedBy(authority);
    }

    /** @param host as {@link Certificates#normalized} gives it */
    public boolean permits(String host) {
        List<String> permitted = permitted();
        Optional<InetAddress> address = AddressRange.address(host);
        return permitted.isEmpty() || permitted.stream().anyMatch(subtree -> address.isPresent()
                ? AddressRange.parse(subtree).filter(range -> range.contains(address.get())).isPresent()
                : host.equals(subtree) || host.endsWith("." + subtree));
    }

    private List<X509Certificate> certify(
            String subject, List<String> hosts, PublicKey key, Instant begin, Instant end, boolean alsoClient) {
        List<String> names = hosts.stream().map(Certificates::normalized).distinct().toList();
        for (String host : names) {
            if (!permits(host)) {
                throw new IllegalArgumentException("the CA is constrained to " + String.join(", ", permitted()) + ", not "
                        + host);
            }
        }
        X509Certificate own = identity.certificate();
        KeyPair keys = new KeyPair(own.getPublicKey(), identity.key());
        X509Certificate issued = new CertificateSigner(own.getSubjectX500Principal(), keys)
                .signServer(new X500Principal(subject), key, begin, Collections.min(List.of(end, own.getNotAfter().toInstant())),
                        names, alsoClient);
        return Stream.concat(Stream.of(issued), identity.chain().stream()).toList();
    }
}
