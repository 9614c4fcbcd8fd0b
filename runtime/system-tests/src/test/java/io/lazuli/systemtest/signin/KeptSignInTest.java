package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No change opens a role to strangers without a word, and the ways back keep its sign-in. */
@Tag(Area.ACCESS)
class KeptSignInTest {

    private static final String OPENS = "opens a role to people who could not reach it";
    private static final String KEEPS = "keeps its present sign-in";

    @TempDir
    private static Path files;
    @AutoClose
    private static TestCloud cloud;
    @AutoClose
    private static HttpClient http;

    @BeforeAll
    static void start() {
        http = HttpClient.newHttpClient();
        cloud = TestCloud.start(1);
    }

    @Test
    void aRollbackKeepsTheSignInUnlessItIsToldOtherwise() throws Exception {
        deploy("wiki", "first", "");
        deploy("wiki", "second", "sign-in = required, sign-in-groups = [staff], sign-in-exempt = [\"/open\"]");
        assertTrue(change("rollback", "wiki").contains(KEEPS));
        awaitProtected("wiki", "first");

        assertTrue(change("rollback", "wiki", "--to", "1", "--weaken-sign-in").contains(OPENS));
        Await.until("the site is open", () -> get("wiki", "").equals("first"));
    }

    @Test
    void aSwapToAWeakerVersionKeepsTheSignInUnlessItIsToldOtherwise() throws Exception {
        deploy("shop", "first", "sign-in = required, sign-in-exempt = [\"/open\"]");
        deploy("shop", "second", "", "--staged");
        assertTrue(change("swap", "shop", "--weaken-sign-in").contains(OPENS));
        Await.until("the site is open", () -> get("shop", "").equals("second"));
        assertFalse(change("swap", "shop").contains("sign-in"));

        assertTrue(change("swap", "shop").contains(KEEPS));
        awaitProtected("shop", "second");
    }

    @Test
    void anUpdateThatAddsASignInIsCancelledOnlyWithTheOption() throws Exception {
        deploy("notes", "first", "instances = 2");
        cloud.run("set", "notes", "--sign-in", "required", "--pause-after", "1", "--min-ready", "0s");
        String refusal = cloud.run("rollback", "notes").error();
        assertTrue(refusal.contains("add --weaken-sign-in"), refusal);
        assertTrue(change("rollback", "notes", "--weaken-sign-in").contains(OPENS));
    }

    @Test
    void eachWayOfLettingMorePeopleInIsNamed() throws Exception {
        deploy("board", "first", "sign-in = required, sign-in-groups = [staff, bosses]");
        assertFalse(change("set", "board", "--key", "sign-in-groups=staff").contains(OPENS));
        String wider = change("set", "board", "--key", "sign-in-groups=staff,corp:guests", "--key", "sign-in-exempt=/open");
        assertTrue(wider.contains("lets the group corp:guests in and needs no sign-in at /open"), wider);
        String hidden = deploy("board", "second", "sign-in = required, sign-in-groups = [staff]");
        assertTrue(hidden.contains("unlike in the package"), hidden);
        assertTrue(change("set", "board", "--key", "sign-in-groups=").contains("lets all local users in"));
        assertTrue(change("set", "board", "--sign-in", "optional").contains("makes its sign-in optional"));
    }

    @Test
    void theDoctorNamesARouteOnANameOfTheCloud() throws Exception {
        deploy("front", "first", "routes = [localhost]");
        String found = cloud.run("doctor").text();
        assertTrue(found.contains("front/web serves localhost"), found);
    }

    private static String deploy(String name, String text, String keys, String... options) throws IOException {
        Path folder = Files.createTempDirectory(files, name);
        Files.writeString(Files.createDirectories(folder.resolve("pages/open")).resolve("index.html"), text);
        Files.writeString(folder.resolve("pages/index.html"), text);
        Files.writeString(folder.resolve("service.conf"), "roles.web { kind = web, site = pages\n" + keys + " }");
        return change(Stream.concat(Stream.of("deploy", folder.toString(), "--name", name), Stream.of(options))
                .toArray(String[]::new));
    }

    /** The gateway hears of a version a moment after the command has ended. The sign-in must hold before and after. */
    private static void awaitProtected(String deployment, String text) {
        Await.until("the version serves", () -> {
            boolean serves = get(deployment, "open/").equals(text);
            assertEquals("401", get(deployment, ""));
            return serves;
        });
    }

    /** Returns its warnings. */
    private static String change(String... command) {
        return cloud.command(Stream.concat(Stream.of(command), Stream.of("--min-ready", "0s")).toArray(String[]::new)).error();
    }

    /** The page, or the status of a refusal. */
    private static String get(String deployment, String path) {
        HttpResponse<String> answer = http.sendAsync(HttpRequest.newBuilder(
                URI.create(cloud.gatewayEndpoint("node-1") + "/.lazuli/roles/" + deployment + "/web/" + path)).build(),
                HttpResponse.BodyHandlers.ofString()).join();
        return answer.statusCode() == 200 ? answer.body() : Integer.toString(answer.statusCode());
    }
}
