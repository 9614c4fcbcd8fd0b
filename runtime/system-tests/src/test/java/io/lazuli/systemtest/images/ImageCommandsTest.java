package io.lazuli.systemtest.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.Deployment.DeclaredVolume;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestSeed;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code lazuli deploy} makes of archives and compose files. The roles have no instances, so no image runs. */
@Tag(Area.CONTAINERS)
class ImageCommandsTest {

    @AutoClose
    private static TestCloud cloud;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
    }

    private static TestImage image(String base, String top) {
        return new TestImage().layer(new TestTar().file("base", base)).layer(new TestTar().file("top", top)).command("/top")
                .set("ExposedPorts", "{\"80/tcp\":{}}").set("Volumes", "{\"/my_data\":{}}");
    }

    private static String assertSays(String line, String... parts) {
        String said = cloud.run(Map.of(), line.split(" ")).toString();
        assertTrue(Stream.of(parts).allMatch(said::contains), said);
        return said;
    }

    @Test
    void anUpdateSendsOnlyNewLayersAndKeepsPortAndOverrides() throws IOException {
        Path file = image("shop", "1").writeArchive(folder.resolve("shop.tar"), "shop:1");
        assertSays("deploy " + file, "exposes the port 80");
        assertSays("deploy " + file + " --port 81 --count web=0 --user 7 -- serve -v", "sent 2 of 2", "VOLUME /my_data");
        assertSays("deploy " + file + " --kind job", "would replace the deployment 'shop'");
        assertSays("deploy " + file, "sent 0 of 2", "Nothing changes");

        image("shop", "2").writeArchive(file, "shop:2");
        assertSays("diff shop " + file, "shop:1", "shop:2");
        assertEquals(81, cloud.command("deploy", file.toString(), "--json").json().at("/roles/0/image/port").asInt());
        assertSays("config shop", "shop:2", "serve", "user");
        assertSays("history shop", "shop:1", "shop:2");
        assertSays("image list", "shop (v1)");

        image("shop", "3").writeArchive(file, "other:1");
        assertSays("deploy " + file, "would replace the deployment 'shop'");
        assertFalse(assertSays("deploy " + file + " --name shop --no-volume /my_data", "sent 1 of 2").contains("VOLUME"));
    }

    @Test
    void aVolumeOutlastsItsDeclarationAndMovesOnlyByAFlag() throws IOException {
        Path file = folder.resolve("cache.tar");
        String deploy = "deploy " + file + " --name cache";
        image("cache", "1").writeArchive(file);
        assertSays(deploy + " --kind worker --count worker=0", "VOLUME /my_data");
        String name = volumesOfCache().getFirst().name();

        image("cache", "2").set("Volumes", "{}").writeArchive(file);
        assertSays(deploy, "has no VOLUME /my_data", "lazuli set cache --no-volume worker." + name);
        image("cache", "3").set("Volumes", "{}").writeArchive(file);
        cloud.command((deploy + " --reset --count worker=0").split(" "));
        assertEquals("/my_data", volumesOfCache().getFirst().path());

        image("cache", "4").set("Volumes", "{\"/moved\":{}}").writeArchive(file);
        String move = deploy + " --volume worker." + name + "=/moved";
        assertSays(deploy, move + "  #");
        assertEquals("/my_data", volumesOfCache().getFirst().path());
        cloud.command(move.split(" "));
        assertEquals(List.of(new DeclaredVolume(name, "/moved", 10L << 30)), volumesOfCache());
    }

    private static List<DeclaredVolume> volumesOfCache() {
        return cloud.admin().call(ConfigApi.SHOW, new OfDeployment("cache")).volumes().get("worker");
    }

    @Test
    void aComposeFileKeepsItsPublicServiceAndDropsVariablesThatHaveGone() throws IOException {
        image("wiki", "1").writeArchive(folder.resolve("wiki.tar"));
        Path variables = Files.writeString(folder.resolve(".env"), "FIRST=1\nSECOND=");
        Path file = Files.writeString(folder.resolve("compose.yaml"),
                "{name: wiki, services: {my_app: {image: ./wiki.tar, scale: 0, env_file: .env}}}");
        assertSays("deploy " + file + " --web my_app:80 --set my-app.OWN=1", "//wiki.localhost");
        assertSays("deploy " + file, "Nothing changes");
        Files.writeString(variables, "_APP_ENV=got-${FIRST}");
        Path production = Files.writeString(folder.resolve("production.env"), "FIRST=2");
        cloud.command("deploy", file.toString(), "--env-file", production.toString());
        assertFalse(assertSays("config wiki", "_APP_ENV", "got-2", "OWN").contains("FIRST"));

        Path other = Files.createDirectory(folder.resolve("wiki")).resolve("compose.yaml");
        assertSays("deploy " + Files.writeString(other, "services: {other: {image: ../wiki.tar}}"), "would replace");
    }

    @Test
    @Needs(Prerequisite.BUBBLEWRAP)
    void aSetupCreatesTheProjectOfAnArchive() throws IOException {
        image("tool", "1").writeArchive(folder.resolve("tool.tar"));
        Path confs = Files.createDirectories(folder.resolve("META-INF/lazuli"));
        Files.writeString(confs.resolve("service.conf"), "name = tool, roles.work { kind = job, image = \"./tool.tar\" }");
        Files.writeString(confs.resolve("setup.conf"), "grants = [data-granter]");
        assertSays("deploy " + folder + " --setup --project tools", "Created the project tools", "Deployed tool");
    }

    @Test
    void anImageIsPulledWithANamedSecretAndStaged() throws IOException {
        Path layout = image("blog", "1").writeLayout(folder.resolve("blog"), "1");
        assertSays("deploy " + layout + " --image 1 --port 80 --count web=0 --no-volume /my_data", "Deployed blog");
        HttpServer registry = startRegistry(image("blog", "2"), "ada:sesame");
        String address = "127.0.0.1:" + registry.getAddress().getPort();
        try {
            cloud.command("registry", "add", address, "--http");
            cloud.command("secret", "set", "key", "--file", Files.writeString(folder.resolve("key"), "ada:sesame").toString());
            assertSays("deploy --name blog --staged --registry-secret key --image " + address + "/blog:2",
                    "pulled 1 of 2", "staging-blog");
        } finally {
            registry.stop(0);
        }
        assertSays("config blog", "./blog#1");
        cloud.command("swap", "blog");
        assertSays("config blog", "/blog:2");
    }

    @Test
    void aQuotaRefusesNewLayersFromEverySourceButNothingThatTheProjectHas() throws IOException {
        cloud.command("project", "create", "small", "--no-sandbox", "--max-images", "2M");
        String options = " --project small --port 80 --count web=0 --min-ready 0";
        Path first = large(1).writeLayout(folder.resolve("first"), "1");
        Path second = large(2).writeLayout(folder.resolve("second"), "1");
        Path third = large(3).writeLayout(folder.resolve("third"), "1");
        assertSays("deploy " + first + " --name album" + options, "Deployed album");
        assertEquals(0, cloud.run(("deploy " + second + " --name album" + options).split(" ")).status());

        String refusal = "of its quota of 2.0 MiB for images";
        assertSays("deploy " + third + " --name album" + options, refusal);
        assertSays("deploy " + third + " --name guest --port 80 --count web=0", "Deployed guest");
        assertSays("deploy " + third + " --name album" + options, refusal);
        assertSays("project move deployment/guest small", refusal);
        HttpServer registry = startRegistry(large(4), "ada:sesame");
        String address = "127.0.0.1:" + registry.getAddress().getPort();
        try {
            cloud.command("registry", "add", address, "--http");
            Path key = Files.writeString(folder.resolve("key"), "ada:sesame");
            cloud.command("secret", "set", "key", "--project", "small", "--file", key.toString());
            String pull = "deploy --name pulled --registry-secret key --image " + address + "/album:4" + options;
            assertSays(pull, refusal);

            cloud.command("project", "set", "small", "--max-images", "1M");
            cloud.command("rollback", "album", "--min-ready", "0");
            assertSays("deploy " + second + " --name twin" + options, "Deployed twin");
            assertSays("project show small", "2.0 MiB of 1.0 MiB");
            cloud.command("project", "set", "small", "--max-images", "none");
            assertSays(pull, "Deployed pulled");
        } finally {
            registry.stop(0);
        }
    }

    @Test
    void theQuotaOfTheDefaultProjectRefusesNoUploadForAnother() throws IOException {
        cloud.command("project", "create", "roomy", "--no-sandbox");
        String options = " --port 80 --count web=0 --min-ready 0";
        assertSays("deploy " + large(20).writeLayout(folder.resolve("atlas"), "1") + " --name atlas --project roomy" + options,
                "Deployed atlas");
        byte[] bytes = new byte[1_200_000];
        new Random(TestSeed.get()).nextBytes(bytes);
        Path larger = new TestImage().layer(new TestTar().file("noise", 0644, bytes)).command("/noise")
                .writeLayout(folder.resolve("larger"), "1");
        cloud.command("project", "set", "default", "--max-images", "1M");
        try {
            cloud.command(("deploy " + larger + " --name atlas" + options).split(" "));
            assertSays("deploy " + larger + " --name globe" + options, "of its quota of 1.0 MiB for images");
        } finally {
            cloud.command("project", "set", "default", "--max-images", "none");
        }
    }

    @Test
    void deploysAtTheSameTimeCannotPassTheQuotaTogether() throws IOException {
        cloud.command("project", "create", "raced", "--no-sandbox", "--max-images", "1M");
        List<String> lines = new ArrayList<>();
        for (int number = 10; number < 13; number++) {
            lines.add("deploy " + large(number).writeLayout(folder.resolve("raced-" + number), "1") + " --name raced-" + number
                    + " --project raced --port 80 --count web=0");
        }
        List<String> said = lines.stream().map(line -> CompletableFuture.supplyAsync(
                        () -> cloud.run(line.split(" ")).toString(), Thread::startVirtualThread)).toList()
                .stream().map(CompletableFuture::join).toList();

        assertEquals(1, said.stream().filter(text -> text.contains("Deployed raced-")).count(), said::toString);
        assertEquals(2, said.stream().filter(text -> text.contains("of its quota of 1.0 MiB")).count(), said::toString);
    }

    /** Of 800 kB, which do not compress. */
    private static TestImage large(int number) {
        byte[] bytes = new byte[800_000];
        new Random(TestSeed.get() + number).nextBytes(bytes);
        return new TestImage().layer(new TestTar().file("noise", 0644, bytes)).command("/noise");
    }

    private static HttpServer startRegistry(TestImage image, String login) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/v2/", exchange -> {
            try (exchange) {
                String digest = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
                byte[] body = image.blobs().getOrDefault(digest, image.manifest());
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }).setAuthenticator(new BasicAuthenticator("images") {
            @Override
            public boolean checkCredentials(String user, String password) {
                return login.equals(user + ":" + password);
            }
        });
        server.start();
        return server;
    }

    @Test
    void aFolderNamesALayoutBesideIt() throws IOException {
        Path layout = image("task", "1").writeLayout(folder.resolve("layout"), "1");
        Files.writeString(folder.resolve("service.conf"), "name = task, roles.work { kind = job, image = \"./layout\" }");
        assertSays("deploy " + folder, "Deployed task");
        Files.writeString(layout.resolve("not-packed"), "");
        assertSays("deploy " + folder, "Nothing changes");
    }
}
