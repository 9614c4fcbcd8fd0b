package io.lazuli.cli.certs;

import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the CA, and changes nothing. The certificate goes to standard output alone, so that it can be redirected. */
@Command(name = "trust", description = "Prints the CA's certificate, and how clients trust it. It installs nothing.")
final class TrustCommand extends CaCommand {

    private static final String BROWSER_ROOT = "browser-ca.pem";
    private static final String COPY = "lazuli-ca.pem";

    @Option(names = "--nodes", description = "On an installed node: all roots, for programs that use the nodes' own addresses.")
    private boolean nodes;

    @Override
    boolean needsCa() {
        return installedRoots().isEmpty();
    }

    @Override
    void run(CaDirectory ca) throws IOException {
        Optional<Path> installed = installedRoots();
        if (installed.isEmpty()) {
            print(ca.authoritiesFile(), ca.authorities(), ca.issuer().permitted(), "This is", ca.authoritiesFile().toString());
            return;
        }
        Optional<Path> ofBrowsers =
                installed.map(all -> all.resolveSibling(BROWSER_ROOT)).filter(file -> !nodes && file.toFile().length() > 0);
        Path file = ofBrowsers.orElseGet(installed::get);
        List<X509Certificate> roots = Pem.certificatesOf(file);
        List<List<String>> limits = roots.stream().map(Issuer::permittedBy).toList();
        print(file, roots, limits.contains(List.<String>of()) ? List.of()
                : limits.stream().flatMap(List::stream).distinct().toList(), "Save this on each client as", COPY);
        if (ofBrowsers.isPresent()) {
            console().note("Programs that use a node's own address, as connection strings and 'lazuli status' have it, need"
                    + " 'lazuli certs trust --nodes'.");
        }
    }

    private void print(Path file, List<X509Certificate> roots, List<String> permitted, String opening, String pathOnClient) {
        String pem = Pem.of(roots);
        print(Map.of("file", file.toString(), "pem", pem, "permitted", permitted), pem.strip());
        console().note("""

                %3$s %1$s. %2$s

                  curl      curl --cacert %1$s https://…
                  Node      export NODE_EXTRA_CA_CERTS=%1$s
                  Python    cat "$(python3 -m certifi)" %1$s > bundle.pem
                            export REQUESTS_CA_BUNDLE=$PWD/bundle.pem SSL_CERT_FILE=$PWD/bundle.pem
                  Java      cp "$JAVA_HOME/lib/security/cacerts" cacerts
                            keytool -importcert -noprompt -keystore cacerts -storepass changeit -alias lazuli -file %1$s
                            java -Djavax.net.ssl.trustStore=$PWD/cacerts …
                  Chromium  chrome://certificate-manager, Custom, Trusted certificates, Import
                  Firefox   Settings, Privacy & Security, View Certificates, Authorities, Import
                  Safari    security add-trusted-cert -p ssl %1$s
                  lazuli    lazuli context add NAME --endpoint https://HOST:10080 --ca %1$s

                Roles trust it already.""".formatted(ShellQuoting.quoteIfNeeded(pathOnClient), permitted.isEmpty()
                        ? "It has no constraints, so its key can vouch for any name."
                        : "It vouches only for " + String.join(", ", permitted) + ".", opening));
    }
}
