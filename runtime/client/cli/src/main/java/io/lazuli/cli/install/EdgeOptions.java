package io.lazuli.cli.install;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.certificate.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What {@code init} and {@code expose} are told of the way by which visitors reach the cloud. */
final class EdgeOptions {

    private static final int MAX_CA_BYTES = 1 << 16;

    @Option(names = "--standard-ports", description = "Serve at the ports 80 and 443. The next options imply it. It needs root.")
    private boolean standardPorts;

    @Option(names = "--acme", paramLabel = "MAIL",
            description = "Get public certificates from Let's Encrypt, and agree to its terms. MAIL is your contact address.")
    private String contact;

    @Option(names = "--acme-directory", paramLabel = "URL", description = "With --acme: another ACME server.")
    private String directory;

    @Option(names = "--acme-ca", paramLabel = "FILE", description = "With --acme-directory: the roots of that server's own TLS.")
    private Path ca;

    @Option(names = "--virtual-ip", paramLabel = "ADDRESS",
            description = "A free IPv4 address that one ready edge node holds. It needs keepalived.")
    private String virtualIp;

    @Option(names = "--public-console", description = "Serve the console and the management API at port 443 too.")
    private boolean publicConsole;

    boolean isAnyGiven() {
        return standardPorts || publicConsole || contact != null || directory != null || ca != null || virtualIp != null;
    }

    /** Refuses wrong values with a {@link CliException}. */
    EdgeRequest request() {
        if (directory != null && contact == null) {
            throw new CliException("--acme-directory needs --acme MAIL");
        }
        if (ca != null && directory == null) {
            throw new CliException("--acme-ca needs --acme-directory; Let's Encrypt needs neither");
        }
        return new EdgeRequest(
                checked(contact, "(mailto:)?[A-Za-z0-9._+-]+@[A-Za-z0-9.-]+", "--acme must be one mail address"),
                checked(directory, "https://[A-Za-z0-9.:\\[\\]-]+(/[A-Za-z0-9._~/-]*)?",
                        "--acme-directory must be an https URL without a query"),
                Optional.ofNullable(ca).map(EdgeOptions::rootsIn),
                Optional.ofNullable(virtualIp).map(String::strip).map(text -> StandardPorts.virtualIp(text).orElseThrow(
                        () -> new CliException("--virtual-ip must be one IPv4 address of a network, such as 192.0.2.10, not '"
                                + text + "'"))),
                publicConsole);
    }

    private static Optional<String> checked(String value, String form, String refusal) {
        if (value != null && !value.strip().matches(form)) {
            throw new CliException(refusal + ", not '" + value + "'");
        }
        return Optional.ofNullable(value).map(String::strip);
    }

    /** Only the certificates are taken, because the file may have a key too. */
    private static String rootsIn(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_CA_BYTES + 1);
            List<X509Certificate> roots = bytes.length > MAX_CA_BYTES ? List.of() : Pem.parse(TextEncoding.decode(bytes));
            if (roots.isEmpty()) {
                throw new CliException("--acme-ca must have certificates as PEM, in at most " + MAX_CA_BYTES + " bytes");
            }
            return Pem.of(roots).strip();
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException("--acme-ca cannot be read: " + e);
        }
    }
}
