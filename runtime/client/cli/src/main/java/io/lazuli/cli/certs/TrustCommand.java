package io.lazuli.cli.certs;

import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Pem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** Prints the CA, and changes nothing. The certificate goes to standard output alone, so that it can be redirected. */
@Command(name = "trust", description = "Prints the CA's certificate, and how clients trust it. It installs nothing.")
final class TrustCommand extends CaCommand {

    @Override
    void run(CaDirectory ca) throws IOException {
        String pem = Pem.of(ca.authorities());
        List<String> permitted = ca.issuer().permitted();
        print(Map.of("file", ca.authoritiesFile().toString(), "pem", pem, "permitted", permitted), pem.strip());
        console().note("""

                This is %1$s. %2$s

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

                Roles trust it already.""".formatted(quoted(ca.authoritiesFile().toString()), permitted.isEmpty()
                        ? "It has no constraints, so its key can vouch for any name."
                        : "It vouches only for " + String.join(", ", permitted) + "."));
    }

    /** For a shell. */
    private static String quoted(String path) {
        return path.matches("[A-Za-z0-9_./-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
    }
}
