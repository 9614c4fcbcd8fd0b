package io.lazuli.systemtest.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of the gateway and a deployment's pages, from the command line to an answer. */
@Tag(Area.GATEWAY)
class GatewayKeysTest {

    private static final String HSTS = "max-age=31536000; includeSubDomains";
    private static final String CSP = "default-src 'self'; img-src https://*.example.org data:";
    private static final String PAGE = "<meta charset=iso-8859-1>Störung";

    @TempDir
    Path root;
    @AutoClose
    private final TestCloud cloud = TestCloud.start(1);

    @Test
    void keysAndPagesOutliveSwapsStopsRestoresAndRestarts() throws IOException {
        String shop = writeSite();
        run("deploy", shop, "--key", "response-headers.Strict-Transport-Security=" + HSTS);
        awaitAnswer("node-1", "shop", " 200 ", HSTS, "X-Side: one");
        changeKeysWithoutARestart();
        assertRefused("lazuli.gateway.max-silence-timeout", "silence-timeout=2h");
        assertRefused("'none.html' is no file", "error-page=none.html");

        run("deploy --staged --min-ready 0 --key response-headers.X-Side=three", shop);
        awaitAnswer("node-1", "staging-shop", "X-Side: three");
        awaitAnswer("node-1", "shop", "x-side: two");
        run("swap shop --min-ready 0");
        awaitAnswer("node-1", "shop", "X-Side: three");
        run("stop shop");
        awaitAnswer("node-1", "shop", " 503 ", HSTS, "text/html\r\n", PAGE);
        run("set shop --min-ready 0 --key error-page=closed.html --unset-key response-headers.X-SIDE");
        awaitAnswer("node-1", "shop", " 503 ", "We are closed", "X-Side: one");

        String backups = root.resolve("backups").toString();
        run("backup", backups);
        run("rm shop --purge");
        run("restore --deployment shop", backups);
        cloud.kill("node-1");
        cloud.up();
        awaitAnswer("node-1", "shop", " 503 ", HSTS, "We are closed");
        cloud.addNode("lazuli.node.roles = [edge]");
        awaitAnswer("node-2", "shop", " 503 ", "We are closed");
        run("maintenance shop on");
        awaitAnswer("node-2", "shop", " 503 ", "Back soon");
    }

    @Test
    void aPasswordOutlivesDeploysRollbacksSwapsAndRestoresUntilItIsTakenOff() throws IOException {
        String shop = writeSite();
        run("deploy --min-ready 0", shop);
        String shown = run("set shop --min-ready 0 --basic-auth").text();
        String generated = run("secret show shop.basic-auth").text().strip();
        assertTrue(shown.contains(generated), shown);
        awaitPassword("node-1", "shop", generated);
        assertFalse(Stream.of("config shop --json", "history shop --json", "deploy --min-ready 0 --basic-auth " + shop)
                .anyMatch(command -> run(command).text().contains(generated)));
        assertTrue(cloud.run("secret", "rm", "shop.basic-auth").error().contains("is used by shop"));

        run("deploy --min-ready 0 --reset --key compression=on", shop);
        run("rollback shop --to 1 --min-ready 0");
        awaitPassword("node-1", "shop", generated);
        assertTrue(cloud.run("deploy", shop, "--staged", "--no-basic-auth").error().contains("--staged cannot change it"));
        run("deploy --staged --min-ready 0", shop);
        awaitPassword("node-1", "staging-shop", generated);
        run("swap shop --min-ready 0");
        run("secret set shop.basic-auth --file", Files.writeString(root.resolve("password"), "Sésame").toString());
        awaitPassword("node-1", "shop", "Sésame");

        String backups = root.resolve("backups").toString();
        run("backup", backups);
        run("rm shop --purge");
        run("restore --deployment shop", backups);
        run("start shop");
        cloud.addNode("lazuli.node.roles = [edge]");
        awaitPassword("node-2", "shop", "Sésame");
        run("set shop --min-ready 0 --no-basic-auth");
        awaitAnswer("node-2", "shop", " 200 ");
    }

    private void awaitPassword(String node, String label, String password) {
        String header = "Authorization: Basic "
                + Base64.getEncoder().encodeToString((":" + password).getBytes(StandardCharsets.UTF_8)) + "\r\n";
        Await.until(() -> "the page in " + answer(node, label, header), Await.PATIENCE,
                () -> answer(node, label, header).contains("Welcome"));
        awaitAnswer(node, label, " 401 ");
    }

    private void changeKeysWithoutARestart() {
        List<JsonNode> before = run("ps shop --json").json().findValues("sinceMillis");
        assertFalse(before.isEmpty());
        assertTrue(run("diff shop --key rate-limit=9/s", root.resolve("shop").toString()).text().contains("9/s"));
        run("set shop --min-ready 0 --key response-headers.x-side=two --key response-headers.Clear-Site-Data=\"cache\" --key",
                "response-headers.Content-Security-Policy=" + CSP);
        awaitAnswer("node-1", "shop", " 200 ", CSP, "x-side: two", "\"cache\"");
        assertEquals(before, run("ps shop --json").json().findValues("sinceMillis"));
        assertTrue(run("config shop --json").json().toString().contains(CSP));
    }

    private String writeSite() throws IOException {
        Path site = Files.createDirectories(root.resolve("shop/public"));
        Files.writeString(site.resolveSibling("service.conf"), """
                roles.web { kind = web, site = public, isolation = node, response-headers.X-Side = one
                  error-page = error.html, maintenance-page = maintenance.html }
                """);
        byte[] severalRanges = new byte[2 << 20];
        new Random(0).nextBytes(severalRanges);
        Files.write(site.resolve("film.bin"), severalRanges);
        Files.writeString(site.resolve("index.html"), "Welcome");
        Files.writeString(site.resolve("error.html"), PAGE, StandardCharsets.ISO_8859_1);
        Files.writeString(site.resolve("maintenance.html"), "Back soon");
        Files.writeString(site.resolveSibling("closed.html"), "We are closed");
        return site.getParent().toString();
    }

    private Output run(String words, String... more) {
        return cloud.command(Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toArray(String[]::new));
    }

    private void assertRefused(String cause, String key) {
        Output output = cloud.run("set", "shop", "--key", key);
        assertTrue(output.status() != 0 && output.error().contains(cause), output::error);
    }

    private void awaitAnswer(String node, String label, String... parts) {
        Await.until(() -> List.of(parts) + " in " + answer(node, label), Await.PATIENCE,
                () -> Stream.of(parts).allMatch(answer(node, label)::contains));
    }

    private String answer(String node, String label) {
        return answer(node, label, "");
    }

    private String answer(String node, String label, String headerLines) {
        URI gateway = URI.create(cloud.gatewayEndpoint(node));
        try (Socket socket = new Socket(gateway.getHost(), gateway.getPort())) {
            socket.setSoTimeout((int) Await.PATIENCE.toMillis());
            socket.getOutputStream().write(("GET / HTTP/1.1\r\nHost: " + label + ".localhost\r\n" + headerLines
                    + "Connection: close\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
