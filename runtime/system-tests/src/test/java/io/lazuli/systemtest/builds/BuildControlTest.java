package io.lazuli.systemtest.builds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.build.BuildApi;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.PackageApi;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.packing.Packed;
import io.lazuli.packing.SourceFolder;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Builds through the management API of a real cloud, with the tokens of two teams. */
@Tag(Area.BUILDS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BuildControlTest {

    private static final String COMMIT = "0123abc".repeat(5) + "01234";

    @AutoClose
    private static TestCloud cloud;
    private static AdminClient red;
    private static AdminClient blue;

    @TempDir
    Path files;

    @BeforeAll
    static void startCloud() {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1", "lazuli.admin.token = a-token-of-the-owner-of-this-cloud");
        Stream.of("red", "blue").forEach(project -> cloud.command("project", "create", project, "--no-sandbox"));
        red = operator("red", "project/red");
        blue = operator("blue", "project/blue");
        assertTrue(cloud.http("node-1", "PUT", "/api/v1/secrets/word?project=red", "{\"value\": \"open-sesame\"}")
                .statusCode() < 300);
    }

    @Test
    void aTeamBuildsAndDeploysANewNameAndNobodyElseSeesOrUsesThat() throws Exception {
        BuildApi.Build rival = start(blue, "shop", "true");
        BuildApi.Build built = ended(red, send(red, start(red, "shop", "echo $WORD has ${#WORD} > out; cat out", "WORD=word")));
        assertTrue(built.hasSucceeded() && built.log().text().contains(" has 11"), built::toString);
        assertFalse(built.log().text().contains("open-sesame"));
        assertEquals("blue", read(blue, rival).project());
        PackageApi.OfPackage result = new PackageApi.OfPackage(built.result().packageDigest());
        assertRefused(404, () -> blue.call(PackageApi.FIND, result));

        deploy(red, built, result.digest());

        assertTrue(cloud.command("history", "shop", "--json").text().contains(COMMIT));
        assertRefused(403, () -> read(blue, built));
        AdminClient narrow = operator("narrow", "deployment/shop");
        assertEquals(List.of("red"), narrow.call(BuildApi.LIST_ALL).builds().stream().map(BuildApi.Build::project).toList());
        assertRefused(403, () -> start(narrow, "shop", "true", "OTHER=word"));
        BuildApi.Build unsent = start(red, "shop", "true", "WORD=word");
        assertRefused(403, () -> send(narrow, unsent));
        assertRefused(409, () -> deploy(red, unsent, result.digest()));
        BuildApi.Build other = ended(narrow, send(narrow, start(narrow, "shop", "touch other")));
        assertRefused(400, () -> deploy(narrow, other, result.digest()));
        Await.until("the audit log has it",
                () -> cloud.command("audit", "--project", "red", "--json").text().contains(COMMIT + " with the secrets word"));
        String metrics = cloud.http("node-1", "GET", "/metrics", "").body();
        assertTrue(metrics.contains("lazuli_builds_ended_total{") && metrics.contains("lazuli_builds_longest_wait_seconds "));
    }

    @Test
    void aLaterBuildOrAStopEndsTheProcessesAndMoveAndPurgeLeaveNothing() throws Exception {
        BuildApi.Build first = ended(red, send(red, start(red, "moving", "true")));
        deploy(red, first, first.result().packageDigest());
        BuildApi.Build superseded = hanging("moving");
        BuildApi.Build stopped = hanging("moving");
        assertEquals("Superseded", read(red, superseded).state());
        assertNotEquals(0, cloud.run("project", "move", "deployment/moving", "blue").status());
        assertEquals("Stopped", red.call(BuildApi.STOP, new BuildApi.OfBuild("moving", stopped.number())).state());
        for (String pid : Files.readAllLines(files.resolve("pids"))) {
            Await.until("its shell has ended", () -> ProcessHandle.of(Long.parseLong(pid)).isEmpty());
        }

        cloud.command("project", "move", "deployment/moving", "blue");
        assertEquals(List.of(), allOf("moving"));
        assertEquals(first.number() + 1, start(blue, "moving", "true").number());
        cloud.command("rm", "moving", "--purge");
        Await.until("the purge has dropped its builds", () -> allOf("moving").isEmpty());
    }

    @Test
    void whatCannotBeBuiltFailsWithItsCause() throws Exception {
        BuildApi.Build failed = ended(red, send(red, start(red, "broken", "echo no luck; exit 3")));
        assertTrue(failed.reason().contains("3") && failed.log().text().contains("no luck"), failed::toString);

        Files.writeString(source().resolve("package.json"), "{\"engines\": {\"node\": \"1.x\"}}");
        BuildApi.Build refused = send(red, start(red, "broken", ""));
        assertTrue(refused.reason().startsWith("the application needs Node.js 1.x") && refused.node() == null, refused::toString);

        assertEquals("Failed", upload(red, start(red, "broken", "true"), source().resolve("package.json")).state());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aDrainedNodeFinishesItsBuildAndALogOutlivesItsNode() throws Exception {
        Path signal = files.resolve("signal");
        BuildApi.Build before = send(red, start(red, "early", "until [ -e '" + signal + "' ]; do sleep 0.1; done"));
        Await.until("it runs", () -> read(red, before).node() != null);
        cloud.growTo(2);
        assertNotEquals(0, cloud.run("node", "drain", "node-1", "--timeout", "0").status());
        Files.createFile(signal);
        cloud.command("node", "drain", "node-1");
        assertTrue(ended(red, before).hasSucceeded());
        BuildApi.Build remote = hanging("early");
        assertEquals("node-2", remote.node());

        cloud.kill("node-2");
        cloud.start("node-2");

        BuildApi.Build lost = ended(red, remote);
        assertTrue(lost.state().equals("Lost") && lost.log().text().contains("waiting"), lost::toString);
        Await.until("the project pays for a name that nobody has",
                () -> cloud.command("usage", "--for", "account/red", "--json").text().contains("\"build\""));
    }

    private static AdminClient operator(String name, String scope) {
        return cloud.admin().patient()
                .withToken(cloud.command("token", "create", name, "--role", "operator", "--scope", scope).text().strip());
    }

    private static BuildApi.Build start(AdminClient client, String name, String command, String... secrets) {
        BuildConfigChange change = new BuildConfigChange(true, command, null, List.of(), List.of(secrets), List.of());
        return client.callPatiently(BuildApi.START, new BuildApi.Start(name, new BuildApi.Order(UUID.randomUUID().toString(),
                COMMIT, List.of(), false, "", ConfigApi.Settings.NONE.withBuild(change, null), List.of())));
    }

    private Path source() throws IOException {
        return Files.writeString(Files.createDirectories(files.resolve("source")).resolve("Procfile"), "idle: true\n")
                .getParent();
    }

    private BuildApi.Build send(AdminClient client, BuildApi.Build build) throws Exception {
        try (SourceFolder folder = SourceFolder.of(source(), Map.of()); Packed packed = folder.select().pack(files)) {
            return upload(client, build, packed.file());
        }
    }

    private static BuildApi.Build upload(AdminClient client, BuildApi.Build build, Path file) {
        return client.upload(BuildApi.PUT_SOURCE, new BuildApi.PutSource(build.deployment(), build.number(), ""), file);
    }

    private BuildApi.Build hanging(String name) throws Exception {
        BuildApi.Build build =
                send(red, start(red, name, "echo $$ >> '" + files.resolve("pids") + "'; echo waiting; sleep 600"));
        Await.until("its log streams", () -> read(red, build).log().text().lines().anyMatch("waiting"::equals));
        return read(red, build);
    }

    private static BuildApi.Build read(AdminClient client, BuildApi.Build build) {
        return client.callPatiently(BuildApi.READ, new BuildApi.Read(build.deployment(), build.number(), 0L, 100));
    }

    private static BuildApi.Build ended(AdminClient client, BuildApi.Build build) {
        Await.until("it has ended", () -> read(client, build).hasEnded());
        return read(client, build);
    }

    private static void deploy(AdminClient client, BuildApi.Build build, String digest) {
        client.call(ConfigApi.DEPLOY, new ConfigApi.DeployStored(build.deployment(), UpdateApi.Change.NONE, false, true, digest,
                false, ConfigApi.Settings.NONE.withBuild(null, build.number())));
    }

    private static List<BuildApi.Build> allOf(String name) {
        return cloud.admin().call(BuildApi.LIST_ALL).builds().stream().filter(build -> build.deployment().equals(name)).toList();
    }

    private static void assertRefused(int status, Executable request) {
        AdminException refused = assertThrows(AdminException.class, request);
        assertEquals(status, refused.status(), refused::getMessage);
    }
}
