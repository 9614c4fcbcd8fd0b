package io.lazuli.fabric.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.admin.AdminTest;
import io.lazuli.kernel.files.FileDigest;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageRoutesTest extends AdminTest {

    @TempDir
    Path directory;

    @Test
    void aPackageIsFoundOnceItWasPutUnderItsDigest() throws Exception {
        Path jar = directory.resolve("app.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            out.write("roles.app { kind = worker, command = [sh] }".getBytes(StandardCharsets.UTF_8));
        }
        String digest = FileDigest.of(jar);
        assertError(400, "InvalidRequest", send("PUT", "/packages/app.zip", BodyPublishers.ofFile(jar)));
        assertError(400, "DigestMismatch", send("PUT", "/packages/" + "0".repeat(64), BodyPublishers.ofFile(jar)));
        assertError(404, "PackageNotFound", send("GET", "/packages/" + digest, BodyPublishers.noBody()));
        assertEquals(201, send("PUT", "/packages/" + digest.toUpperCase(Locale.ROOT), BodyPublishers.ofFile(jar)).statusCode());
        HttpResponse<String> found = send("GET", "/packages/" + digest, BodyPublishers.noBody());
        assertEquals(digest, new JsonObject(found.body()).getString("digest"));
        assertEquals(List.of(), List.of(uploads.toFile().list()));
    }

    @Test
    void anInvalidPackageIsRefusedWithTheReason() throws Exception {
        Path text = Files.writeString(directory.resolve("notes.jar"), "no archive");
        HttpResponse<String> refused = send("PUT", "/packages/" + FileDigest.of(text), BodyPublishers.ofFile(text));
        assertError(400, "InvalidPackage", refused);
        assertTrue(refused.body().contains("the package is not a jar file"), refused.body());
    }

    @ParameterizedTest
    @CsvSource({"PUT,''", "DELETE,''", "GET,/keys", "POST,/keys/1/roll", "PUT,/lifecycle", "PUT,/blob-settings?versioning=true"})
    void theAccountOfThePackagesCannotBeManaged(String method, String path) throws Exception {
        assertError(400, "InvalidName", send(method, "/accounts/lazuli-system" + path, BodyPublishers.ofString("{}")));
        assertEquals(List.of(), cloud.calls);
    }
}
