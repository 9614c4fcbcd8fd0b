package io.lazuli.net.certificate;

import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.NodeId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.BigIntegers;

/**
 * The certificate authority (CA) of a cloud, as far as it has a key. Clients trust a root whose key was thrown away after it had
 * signed this one. Both carry the name constraints: Java ignores those of a root, and obeys those further down.
 */
public record Issuer(Identity identity) {

    /** Every CA with constraints permits these. */
    public static final List<String> THIS_MACHINE = List.of("localhost", "127.0.0.0/8", "::1/128");

    private static final Duration AUTHORITY_LIFE = Duration.ofDays(20 * 365);
    /** Apple's systems refuse a server's certificate that lasts more than 825 days. */
    private static final Duration SERVER_LIFE = Duration.ofDays(365);
    private static final Duration SERVER_BACKDATING = Duration.ofDays(30);
    /** A clock that has lost its time begins in 1970. Some libraries take the time 0 for an error. */
    private static final Instant ALWAYS = Instant.EPOCH.plusSeconds(1);
    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** @param root what clients trust */
    public record Founded(X509Certificate root, Issuer issuer) {}

    private interface Extensions {
        void addTo(X509v3CertificateBuilder certificate) throws IOException;
    }

    /**
     * Makes a new CA.
     *
     * @param permitted domains and address ranges, outside of which clients refuse its certificates; empty for no constraint
     * @throws IllegalArgumentException if one is neither
     */
    public static Founded found(List<String> permitted, Instant now) {
        GeneralSubtree[] subtrees = Stream.concat(THIS_MACHINE.stream(), permitted.stream()).map(Issuer::subtree).distinct()
                .toArray(GeneralSubtree[]::new);
        Extensions constraints = certificate -> {
            certificate.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            if (!permitted.isEmpty()) {
                certificate.addExtension(Extension.nameConstraints, true, new NameConstraints(subtrees, null));
            }
        };
        // Clients confuse two CAs of the same name.
        String id = HexFormat.of().toHexDigits(RANDOM.nextInt());
        X500Principal rootName = new X500Principal("CN=Lazuli root CA " + id);
        KeyPair rootKeys = PrivateKeys.generate();
        KeyPair keys = PrivateKeys.generate();
        Signer signer = new Signer(rootName, rootKeys);
        Instant end = now.plus(AUTHORITY_LIFE);
        X509Certificate root = signer.sign(rootName, rootKeys.getPublic(), ALWAYS, end, certificate ->
                constraints.addTo(certificate.addExtension(Extension.basicConstraints, true, new BasicConstraints(1))));
        X509Certificate own = signer.sign(new X500Principal("CN=Lazuli issuing CA " + id), keys.getPublic(), ALWAYS, end,
                certificate ->
                constraints.addTo(certificate.addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(Extension.extendedKeyUsage, false, serverAndClient())));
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
        return certify("CN=" + Certificates.NODE + ",OU=" + node.value(), names, key, ALWAYS, end, serverAndClient());
    }

    /** The same for one name of a server. Nodes do not take this certificate for that of a node. */
    public Identity issueToServer(String host, Instant now) {
        // Java sends no name without a dot, so its client of localhost is known only by the address.
        boolean loopback = AddressRange.address(host).filter(InetAddress::isLoopbackAddress).isPresent();
        List<String> names = loopback && permits("localhost") ? List.of(host, "localhost") : List.of(host);
        KeyPair keys = PrivateKeys.generate();
        return new Identity(certify("CN=Lazuli server", names, keys.getPublic(), now.minus(SERVER_BACKDATING),
                now.plus(SERVER_LIFE), new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth)), keys.getPrivate());
    }

    /** The domains and address ranges of its constraints. Empty if it has none. */
    public List<String> permitted() {
        return permittedBy(identity.certificate());
    }

    /** The same of any CA's certificate. */
    public static List<String> permittedBy(X509Certificate authority) {
        byte[] extension = authority.getExtensionValue(Extension.nameConstraints.getId());
        GeneralSubtree[] subtrees = extension == null ? null
                : NameConstraints.getInstance(ASN1OctetString.getInstance(extension).getOctets()).getPermittedSubtrees();
        return subtrees == null ? List.of() : Stream.of(subtrees).map(subtree -> text(subtree.getBase())).toList();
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
            String subject, List<String> hosts, PublicKey key, Instant begin, Instant end, ExtendedKeyUsage usage) {
        GeneralName[] names = hosts.stream().map(Certificates::normalized).distinct().map(host -> {
            if (!permits(host)) {
                throw new IllegalArgumentException("the CA is constrained to " + String.join(", ", permitted()) + ", not "
                        + host);
            }
            return new GeneralName(AddressRange.address(host).isPresent() ? GeneralName.iPAddress : GeneralName.dNSName, host);
        }).toArray(GeneralName[]::new);
        X509Certificate own = identity.certificate();
        X509Certificate issued = new Signer(own.getSubjectX500Principal(), new KeyPair(own.getPublicKey(), identity.key())).sign(
                new X500Principal(subject), key, begin, Collections.min(List.of(end, own.getNotAfter().toInstant())),
                certificate -> certificate.addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                        .addExtension(Extension.extendedKeyUsage, false, usage)
                        .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names)));
        return Stream.concat(Stream.of(issued), identity.chain().stream()).toList();
    }

    private static ExtendedKeyUsage serverAndClient() {
        return new ExtendedKeyUsage(new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});
    }

    private static GeneralSubtree subtree(String text) {
        Optional<AddressRange> range = AddressRange.parse(text);
        if (range.isEmpty()) {
            return new GeneralSubtree(
                    new GeneralName(GeneralName.dNSName, Certificates.normalized(text.strip().replaceFirst("^\\*?\\.", ""))));
        }
        // The first address, then the mask.
        int bits = range.get().addressBytes() * Byte.SIZE;
        BigInteger mask = BigInteger.ONE.shiftLeft(bits).subtract(BigInteger.ONE.shiftLeft(range.get().hostBits()));
        BigInteger both = range.get().prefix().shiftLeft(range.get().hostBits() + bits).or(mask);
        return new GeneralSubtree(new GeneralName(GeneralName.iPAddress, new DEROctetString(
                BigIntegers.asUnsignedByteArray(2 * range.get().addressBytes(), both))));
    }

    private static String text(GeneralName subtree) {
        if (subtree.getTagNo() != GeneralName.iPAddress) {
            return subtree.getName().toString();
        }
        byte[] both = ASN1OctetString.getInstance(subtree.getName()).getOctets();
        int length = both.length / 2;
        try {
            return InetAddress.getByAddress(Arrays.copyOf(both, length)).getHostAddress().replaceFirst("^(0:){2,}", "::") + "/"
                    + new BigInteger(1, both, length, length).bitCount();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("the CA has a malformed address range", e);
        }
    }

    private record Signer(X500Principal name, KeyPair keys) {

        @SuppressWarnings("JavaUtilDate") // The library takes no other type.
        X509Certificate sign(X500Principal subject, PublicKey key, Instant begin, Instant end, Extensions extensions) {
            try {
                JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
                X509v3CertificateBuilder certificate = new JcaX509v3CertificateBuilder(
                        name, new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS - 1), Date.from(begin), Date.from(end),
                        subject, key)
                        .addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(key))
                        .addExtension(Extension.authorityKeyIdentifier, false,
                        ids.createAuthorityKeyIdentifier(keys.getPublic()));
                extensions.addTo(certificate);
                return new JcaX509CertificateConverter().getCertificate(certificate.build(
                        new JcaContentSignerBuilder(PrivateKeys.signatureOf(keys.getPrivate())).build(keys.getPrivate())));
            } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
                throw new IllegalStateException("cannot sign a certificate: " + e.getMessage(), e);
            }
        }
    }
}
