package io.lazuli.net.certificate;

import io.lazuli.kernel.AddressRange;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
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
 * Encodes and signs the certificates of an {@link Issuer}. Only this class names Bouncy Castle, whose signed jars take long to
 * open, so that a node that signs nothing starts without them.
 */
record CertificateSigner(X500Principal name, KeyPair keys) {

    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private interface Extensions {
        void addTo(X509v3CertificateBuilder certificate) throws IOException;
    }

    /**
     * Signs the root if the subject is this signer, and else a CA that may sign only for servers and clients.
     *
     * @param permitted empty for no constraint
     */
    X509Certificate signAuthority(X500Principal subject, PublicKey key, Instant begin, Instant end, List<String> permitted) {
        GeneralSubtree[] subtrees = permitted.stream().map(CertificateSigner::subtree).distinct().toArray(GeneralSubtree[]::new);
        boolean root = subject.equals(name);
        return sign(subject, key, begin, end, certificate -> {
            certificate.addExtension(Extension.basicConstraints, true, new BasicConstraints(root ? 1 : 0));
            if (!root) {
                certificate.addExtension(Extension.extendedKeyUsage, false, serverAndClient());
            }
            certificate.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            if (!permitted.isEmpty()) {
                certificate.addExtension(Extension.nameConstraints, true, new NameConstraints(subtrees, null));
            }
        });
    }

    X509Certificate signServer(
            X500Principal subject, PublicKey key, Instant begin, Instant end, List<String> hosts, boolean alsoClient) {
        GeneralName[] names = hosts.stream().map(host ->
                new GeneralName(AddressRange.address(host).isPresent() ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new);
        ExtendedKeyUsage usage = alsoClient ? serverAndClient() : new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth);
        return sign(subject, key, begin, end,
                certificate -> certificate.addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                        .addExtension(Extension.extendedKeyUsage, false, usage)
                        .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names)));
    }

    static List<String> permittedBy(X509Certificate authority) {
        byte[] extension = authority.getExtensionValue(Extension.nameConstraints.getId());
        GeneralSubtree[] subtrees = extension == null ? null
                : NameConstraints.getInstance(ASN1OctetString.getInstance(extension).getOctets()).getPermittedSubtrees();
        return subtrees == null ? List.of() : Stream.of(subtrees).map(subtree -> text(subtree.getBase())).toList();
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

    @SuppressWarnings("JavaUtilDate") // The library takes no other type.
    private X509Certificate sign(X500Principal subject, PublicKey key, Instant begin, Instant end, Extensions extensions) {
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
