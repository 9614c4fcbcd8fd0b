package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.StubAdmin;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.files.FileDigest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageSenderTest {

    private static final String CONTENT = "x".repeat(2 << 20);

    private final StubAdmin first = new StubAdmin();
    private final StubAdmin second = new StubAdmin();
    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private Path file;
    private String digest;

    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("app.jar"), CONTENT);
        digest = FileDigest.of(file);
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    @Test
    void aNewPackageIsSentWithProgressToTheFirstNodeThatTakesIt() {
        first.answers("GET /packages/" + digest, 404, "{\"error\":{\"code\":\"PackageNotFound\"}}");
        first.answers("PUT /packages/" + digest, 503, "{}");
        second.answers("PUT /packages/" + digest, 201, "{}");
        assertEquals(Optional.of(digest), send());
        assertEquals(List.of("PUT /packages/" + digest + " " + CONTENT), second.requests());
        String progress = shown.toString(StandardCharsets.UTF_8);
        assertTrue(progress.contains("1.5 MiB of 2.0 MiB") && progress.contains("storing app.jar"), progress);
    }

    @Test
    void whatTheCloudHasIsNotSentAgain() {
        first.answers("GET /packages/" + digest, 200, "{}");
        assertEquals(Optional.of(digest), send());
        assertEquals(List.of("GET /packages/" + digest), first.requests());
    }

    @Test
    void aCloudWithoutTheRouteIsSentNothing() {
        assertEquals(Optional.empty(), send());
        assertEquals(List.of("GET /packages/" + digest), first.requests());
    }

    private Optional<String> send() {
        PrintStream terminal = new PrintStream(shown, true, StandardCharsets.UTF_8);
        AdminClient admin = new AdminClient(List.of(first.url(), second.url()), Optional.empty(), "the test");
        return PackageSender.send(admin.impatient(Duration.ofMinutes(2)), new Console(terminal, terminal, true, 80), file,
                "app.jar");
    }
}
