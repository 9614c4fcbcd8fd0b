package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.StubAdmin;
import io.lazuli.cli.Terminal;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.packing.SourceFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DeployBuildTest {

    private static final String BUILDS = "/deployments/shop/builds";
    private static final String WOULD_BUILD = "# The cloud would build shop";

    private final StubAdmin cloud = new StubAdmin().answers("GET /builds", 200, "{\"builds\":[],\"supported\":true}");
    private Path shop;

    @BeforeEach
    void makeFolder(@TempDir Path temp) throws IOException {
        shop = Files.createDirectory(temp.resolve("shop"));
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(shop.resolve(name), text);
    }

    private Terminal.Output deploy(String flags) {
        return new Terminal(Map.of("HOME", shop.toString())).run("deploy " + shop + " --endpoint=" + cloud.url() + " " + flags);
    }

    private static void assertHas(String part, Terminal.Output output) {
        assertTrue((output.out() + output.err()).contains(part), output::toString);
    }

    private static String build(String state, String text, int nextOffset) {
        return """
                {"deployment":"shop","number":1,"state":"%s","reason":"","endedAtMillis":%s,"log":{"text":"%s","nextOffset":%d}}
                """.formatted(state, state.equals("Running") ? null : 1, text, nextOffset);
    }

    @Test
    void hintsAtOptionsAreLeftOutOnceTheDeploymentExists() throws IOException {
        write("Procfile", "web: a");
        write("requirements.txt", "");
        assertHas("--heroku", deploy("--dry-run"));
        cloud.answers("GET /deployments/shop/config", 200, "{}");

        Terminal.Output again = deploy("--dry-run");

        assertHas("Found a Procfile", again);
        assertFalse(again.err().contains("--heroku") || again.err().contains("--build"), again::toString);
    }

    @Test
    void aProcfileBesideASourceOfGoIsToldThatNothingIsBuilt() throws IOException {
        write("Procfile", "web: bin/app");
        write("go.mod", "");

        assertHas("It is deployed as it is. With --build the cloud would build it", deploy("--dry-run"));
        assertFalse(deploy("--dry-run --no-build").err().contains("--build"));
    }

    @Test
    void aFlagGoesBeforeWhatIsRememberedAndThatBeforeTheFolder() throws IOException {
        write("Procfile", "web: a\nseed: b");
        write("requirements.txt", "");
        assertHas("With --build the cloud would build it", deploy("--dry-run"));
        assertHas(WOULD_BUILD, deploy("--dry-run --build"));
        cloud.answers("GET /deployments/shop/config", 200, "{\"build\":{\"build\":true,\"command\":\"make\",\"heroku\":true}}");
        assertHas(WOULD_BUILD + " (build command)", deploy("--dry-run"));
        assertHas("instances = 0", deploy("--dry-run --no-build"));
        assertFalse(deploy("--dry-run --no-build --no-heroku").out().contains("instances = 0"));
        assertTrue(cloud.requests().stream().allMatch(request -> request.startsWith("GET ")));
    }

    @Test
    void anEarlierReleaseIsAskedForNoBuild() throws IOException {
        cloud.answers("GET /builds", 404, "{\"error\":{\"code\":\"NotFound\",\"message\":\"\"}}");
        write("package.json", "{\"scripts\":{\"start\":\"a\"},\"dependencies\":{\"a\":\"\"}}");
        assertHas("node_modules is missing", deploy(""));
        assertHas("upgrade all nodes first", deploy("--build"));
        assertHas("upgrade all nodes first", deploy("--heroku"));
        Files.createDirectories(shop.resolve("node_modules/a"));
        assertFalse(deploy("--dry-run").err().contains("--build"));
    }

    @Test
    void aDockerfileTakesTheFlagsOfAnImageOrTheRolesBesideItAlsoWithoutACloud() throws IOException {
        cloud.close();
        write("Dockerfile", "FROM scratch");
        assertHas("port = 8080", deploy("--dry-run"));
        assertHas("# Set by hand: worker.command=[\"a\"]", deploy("--dry-run --kind worker -- a"));
        write("service.conf", "roles.mail { kind = worker, command = [a] }");
        assertHas("roles.mail.image = \"lazuli.invalid/dockerfile\"", deploy("--dry-run --build"));
    }

    private void writeNamedDockerfile() throws IOException {
        cloud.answers("GET /images/support", 200, "{\"architectures\":[],\"formatLevel\":" + FormatLevel.RECIPES + "}");
        Files.createDirectory(shop.resolve("docker"));
        write("docker/Dockerfile.prod", "FROM scratch");
    }

    @Test
    void aNamedDockerfileImpliesABuildAndIsRememberedUntilSomethingReplacesIt() throws IOException {
        writeNamedDockerfile();
        String named = WOULD_BUILD + " (docker/Dockerfile.prod)";
        assertHas(named, deploy("--dry-run --dockerfile ./docker/Dockerfile.prod"));
        cloud.answers("GET /deployments/shop/config", 200, "{\"build\":{\"build\":true,\"command\":\"make\"}}");
        assertHas(named, deploy("--dry-run --dockerfile docker/Dockerfile.prod"));

        cloud.answers("GET /deployments/shop/config", 200,
                "{\"build\":{\"build\":true,\"dockerfile\":\"docker/Dockerfile.prod\"}}");
        assertHas("port = 81", deploy("--dry-run --port 81"));
        write("Dockerfile", "FROM scratch");
        assertHas(named, deploy("--dry-run"));
        assertHas(WOULD_BUILD + " (Dockerfile)", deploy("--dry-run --dockerfile="));
        assertHas(WOULD_BUILD + " (build command)", deploy("--dry-run --build-command make"));
        Files.delete(shop.resolve("docker/Dockerfile.prod"));
        assertHas("which shop keeps as its --dockerfile", deploy("--dry-run"));
    }

    @Test
    void aNamedDockerfileIsRefusedWithItsReason() throws IOException {
        writeNamedDockerfile();
        assertHas("has no file docker/none", deploy("--dockerfile docker/none"));
        assertHas("has no file docker;", deploy("--dockerfile docker"));
        assertHas("without '..'", deploy("--dockerfile ../shop/docker/Dockerfile.prod"));
        assertHas("without '..'", deploy("--dockerfile " + shop.resolve("docker/Dockerfile.prod")));
        assertHas("either --no-build or --dockerfile", deploy("--dockerfile a --no-build"));
        assertHas("either --build-command or --dockerfile", deploy("--dockerfile a --build-command make"));
        cloud.answers("GET /deployments/shop/config", 200, "{\"build\":{\"build\":true,\"dockerfile\":\"../other\"}}");
        assertHas("without '..'", deploy(""));
    }

    @Test
    void aCloudBelowTheirLevelGetsNeitherADockerfileNorAPassword() throws IOException {
        writeNamedDockerfile();
        write("index.html", "");
        cloud.answers("GET /images/support", 200, "{\"architectures\":[],\"formatLevel\":" + FormatLevel.COMPOSE + "}");
        assertHas("--dockerfile needs format level", deploy("--dockerfile docker/Dockerfile.prod"));
        assertHas("a password before a site needs format level", deploy("--basic-auth"));
        assertTrue(cloud.requests().stream().allMatch(request -> request.startsWith("GET ")));
    }

    @Test
    void aProcfileBesideADockerfileRunsInItsImageUnlessItIsIgnored() throws IOException {
        cloud.close();
        write("Dockerfile", "FROM scratch");
        write("Procfile", "release: migrate");
        assertHas("before-update = [release]", deploy("--dry-run --build"));
        assertHas("roles.web.port = 81", deploy("--dry-run --build --port 81"));
        write(".lazuliignore", "Procfile");
        assertFalse(deploy("--dry-run --build").out().contains("release"));
    }

    @Test
    void aFolderThatNeedsNoBuildIsSentWhileBuildsFail() throws IOException {
        write("Procfile", "web: a");
        write("requirements.txt", "");
        cloud.answers("GET /builds", 500, "{}");
        deploy("");
        assertTrue(cloud.requests().stream().anyMatch(request -> request.startsWith("GET /packages/")));
    }

    @Test
    void aBuildCommandBesideImagesIsRefused() throws IOException {
        write("service.conf", "build = make, roles.a { kind = worker, image = \"registry.invalid/a\" }");
        assertHas("a folder that names images is not built", deploy("--dry-run"));
        assertEquals(0, deploy("--dry-run --no-build").status());
    }

    @Test
    @Timeout(120)
    void devLetsTheCloudBuildAMavenProjectWhoseDeploymentRemembersThat() throws Exception {
        write("pom.xml", "<project/>");
        Files.writeString(Files.createDirectories(shop.resolve("src/main/resources/META-INF/lazuli")).resolve("service.conf"),
                "name = store");
        cloud.answers("GET /deployments/store/config", 200, "{\"build\":{\"build\":true}}");
        CountDownLatch started = new CountDownLatch(1);
        cloud.on("POST /deployments/store/builds", started::countDown);
        Thread dev = Thread.ofPlatform().daemon()
                .start(() -> new Terminal(Map.of("HOME", shop.toString())).run("dev " + shop + " --endpoint=" + cloud.url()));
        try {
            started.await();
        } finally {
            dev.interrupt();
            dev.join();
        }
    }

    @Test
    void theLogGoesOnAtAnotherNodeAndDrivesNoTerminal() {
        String first = "GET " + BUILDS + "/1?offset=0&waitMillis=5000";
        String second = "GET " + BUILDS + "/1?offset=9&waitMillis=5000";
        try (StubAdmin dying = new StubAdmin()) {
            dying.answers("GET " + BUILDS, 200, "{\"builds\":[" + build("Running", "", 0) + "]}")
                    .answers(first, 200, build("Running", "one\\u001b", 9)).on(second, () -> {
                        throw new IllegalStateException("the connection breaks");
                    });
            cloud.answers(second, 200, build("Succeeded", "]0;a\\u0007\\u009b2J\\b\\n", 20));

            Terminal.Output output = new Terminal(Map.of("HOME", shop.toString()))
                    .run("builds logs shop -f --endpoint=" + dying.url() + " --endpoint=" + cloud.url());

            assertEquals(List.of(0, "one]0;a2J\n"), List.of(output.status(), output.out()), output::toString);
        }
    }

    @Test
    void mistakesCostNoBuild() throws IOException {
        write("Procfile", "web: a");
        cloud.answers("GET /secrets", 200, "{\"project\":\"default\",\"secrets\":[]}");
        Map.of("--no-build", "give either", "--port 80", "is only for one image", "--set a", "is not a setting",
                "--staged", "without --staged", "--secret A=b", "lacks the secret", "--setup", "leave out --setup",
                "--build-secret A", "KEY=NAME").forEach((flags, message) -> assertHas(message, deploy("--build " + flags)));
        assertTrue(cloud.requests().stream().allMatch(request -> request.startsWith("GET ")));
    }

    @Test
    void theLogGoesOnAfterAnOutageAndAFailedBuildDeploysNothing() throws Exception {
        write("Procfile", "web: a");
        String digest = FileDigest.of(SourceFolder.of(shop, Map.of()).select().pack(shop.getParent()).file());
        String second = "GET " + BUILDS + "/1?offset=9&waitMillis=5000";
        cloud.answers("POST " + BUILDS, 201, build("Running", "", 0))
                .answers("PUT " + BUILDS + "/1/source?digest=" + digest, 200, build("Running", "", 0))
                .answers("GET " + BUILDS + "/1?offset=0&waitMillis=5000", 200, build("Running", "\\u001b[31mone\\r\\n", 9))
                .answers(second, 503, "{}").on(second, () -> cloud.answers(second, 200, build("Failed", "two\\n", 13)));

        Terminal.Output output = deploy("--build --json");

        assertHas("\none\ntwo\n{\"error\"", output);
        assertEquals(List.of(1, "", second), List.of(output.status(), output.out(), cloud.requests().getLast()));
    }

    @Test
    void aBuildWhoseSourceIsRefusedIsStopped() throws IOException {
        write("Procfile", "web: a");
        cloud.answers("POST " + BUILDS, 201, build("Running", "", 0))
                .answers("POST " + BUILDS + "/1/stop", 200, build("Stopped", "", 0));
        assertHas("Build 1 of shop was stopped", deploy("--build"));
    }
}
