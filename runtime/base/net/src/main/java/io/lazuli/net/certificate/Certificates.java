package io.lazuli.net.certificate;

import io.lazuli.kernel.AddressRange;
import java.net.IDN;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a certificate says. */
public final class Certificates {

    /** The common name of a node's certificate. It has a blank, so that nobody takes it for a host name. */
    static final String NODE = "Lazuli node";

    private static final Pattern NODE_SUBJECT = Pattern.compile("CN=" + NODE + ",OU=([a-z0-9-]{1,63})");
    private static final Pattern HOST = Pattern.compile("(\\*\\.)?([a-z0-9_-]{1,63}\\.)*[a-z0-9_-]{1,63}");
    private static final int MAX_HOST_CHARS = 253;
    /** The types of {@code GeneralName} in RFC 5280. */
    private static final Set<Integer> DNS_NAME_AND_ADDRESS = Set.of(2, 7);

    private Certificates() {}

    /**
     * A host name, a name with {@code *.} before it, or an address, in the form in which names are compared.
     *
     * @throws IllegalArgumentException if it is none of these
     */
    public static String normalized(String host) {
        String text = host.strip().replaceAll("^\\[|]$|\\.$", "");
        Optional<InetAddress> address = AddressRange.address(text);
        if (address.isPresent()) {
            return address.get().getHostAddress();
        }
        String name;
        try {
            name = IDN.toASCII(text).toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + host + "' is no host name or IP address", e);
        }
        if (name.length() > MAX_HOST_CHARS || !HOST.matcher(name).matches() || name.matches("[0-9.]+")) {
            throw new IllegalArgumentException("'" + host + "' is no host name or IP address");
        }
        return name;
    }

    /** Its host names and addresses. */
    public static List<String> names(X509Certificate certificate) {
        try {
            return Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of()).stream()
                    .filter(entry -> DNS_NAME_AND_ADDRESS.contains((Integer) entry.getFirst()))
                    .map(entry -> entry.get(1).toString().toLowerCase(Locale.ROOT)).toList();
        } catch (CertificateParsingException damaged) {
            return List.of();
        }
    }

    /** Whether it names the host. A wildcard stands for one label (RFC 9525). */
    public static boolean covers(X509Certificate certificate, String host) {
        String wanted;
        try {
            wanted = normalized(host);
        } catch (IllegalArgumentException noHost) {
            return false;
        }
        List<String> names = names(certificate);
        return names.contains(wanted) || wildcardOver(wanted).filter(names::contains).isPresent();
    }

    public static boolean isWildcard(String name) {
        return name.startsWith("*.");
    }

    /** The wildcard that stands for this normalized host. An address, a single label and a wildcard have none. */
    public static Optional<String> wildcardOver(String host) {
        int dot = host.indexOf('.');
        return dot > 0 && !isWildcard(host) && AddressRange.address(host).isEmpty()
                ? Optional.of("*" + host.substring(dot)) : Optional.empty();
    }

    /** The node that {@link Issuer} has made it for. Empty for a certificate of another tool. */
    public static Optional<String> node(X509Certificate certificate) {
        Matcher subject = NODE_SUBJECT.matcher(certificate.getSubjectX500Principal().getName());
        return subject.matches() ? Optional.of(subject.group(1)) : Optional.empty();
    }

    /** In hexadecimal, without leading zeros. */
    public static String serial(X509Certificate certificate) {
        return certificate.getSerialNumber().toString(16);
    }

    /** Whether its signature was made with the key of {@code authority}. */
    public static boolean isIssuedBy(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException another) {
            return false;
        }
    }
}
