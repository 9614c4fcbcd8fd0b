package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.net.certificate.Issuer;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cloud without a CA, whose only certificate is its owner's and names no loopback address. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.POSTGRES)
class RoleDatabaseTlsTest {

    private static final String CONF = """
            databases = [shop]
            roles.check { kind = job, command = [sh, check.sh] }
            """;
    private static final String SCRIPT = """
            set -e
            psql "$DATABASE_URL?sslmode=verify-full&sslrootcert=$SSL_CERT_FILE" -Atc "select 'verified'"
            case "$DATABASE_URL$PGSSLMODE$PGSSLROOTCERT" in */shop) echo 'nothing is imposed' ;; esac
            """;

    @TempDir
    Path files;

    @Test
    void aProgramCanVerifyItsPortWhateverTheCloudsCertificateNames() throws IOException {
        Path certificate = Files.writeString(files.resolve("owner.pem"),
                Issuer.found(List.of(), Instant.now()).issuer().issueToServer("db.example.org", Instant.now()).pem());
        Path app = Files.createDirectory(files.resolve("app"));
        Files.writeString(app.resolve("service.conf"), CONF);
        Files.writeString(app.resolve("check.sh"), SCRIPT);
        try (TestCloud cloud = TestCloud.start(1, "lazuli.store.max-groups = 1",
                "lazuli.tls { database = required, certificates = [{ certificate = \"" + certificate + "\" }] }")) {
            cloud.command("deploy", app.toString(), "--name", "app", "--create-databases");

            String output = cloud.command("run", "app/check").text();

            assertTrue(output.contains("verified") && output.contains("nothing is imposed"), output);
            String info = cloud.command("info", "app").text();
            assertTrue(info.contains("shop: ready, PostgreSQL") && info.contains("check: by hand; run 1 Succeeded"), info);
        }
    }
}
