package io.lazuli.systemtest.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Teams that share a cloud, through the command line. The roles are small shell programs. */
@Tag(Area.ACCESS)
class ProjectsTest {

    private static final String SCRIPT = """
            echo "$WORD in $(env | grep -o 'AccountName=[a-z0-9]*' | head -n 1);"
            if [ "$(readlink /proc/self/ns/pid)" = "$WORD" ]; then echo beside the node; else echo apart; fi
            exec sleep 3600
            """;

    @AutoClose
    private static TestCloud cloud;
    @TempDir
    private static Path files;
    private static String worker;
    private static String site;

    @BeforeAll
    static void start() throws IOException {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
        worker = zip("worker", "roles.work { kind = worker, command = [sh, run.sh], settings.WORD = none }");
        site = zip("site", "roles.web { kind = web, command = [sh, run.sh] }");
        Output created = cloud.command("project", "create", "blue-team", "--no-sandbox");
        assertTrue(created.error().contains("teams are not kept apart, because lazuli.admin.token is not set"), created.error());
        cloud.command("project", "create", "green", "--no-sandbox");
    }

    @Test
    void aNameAndItsLogsStayWithTheirProjectUntilTheyArePurged() {
        cloud.command("deploy", worker, "--name", "mail", "--project", "blue-team", "--set", "work.WORD=first");
        awaitLog("mail", "first in AccountName=blueteam;");
        refused("belongs to project 'blue-team'", "deploy", worker, "--name", "mail", "--project", "green");

        cloud.command("rm", "mail");
        Await.until("the project keeps the name", () -> project("blue-team").removedDeployments().contains("mail"));
        refused("keeps the name 'mail'", "deploy", worker, "--name", "mail", "--project", "green");
        refused("keeps the name 'mail'", "deploy", worker, "--name", "mail");

        cloud.command("rm", "mail", "--purge");
        cloud.command("deploy", worker, "--name", "mail", "--project", "green", "--set", "work.WORD=second");
        assertFalse(awaitLog("mail", "second in AccountName=green;").contains("first"));
    }

    @Test
    void aMovedDeploymentStartsAnewWithTheAccountOfItsNewProject() {
        cloud.command("deploy", worker, "--name", "mover", "--set", "work.WORD=here");
        awaitLog("mover", "here in AccountName=" + Cloud.ACCOUNT + ";");
        refused("no project named 'nowhere'", "project", "move", "deployment/mover", "nowhere");
        cloud.command("project", "move", "deployment/mover", "green");
        awaitLog("mover", "here in AccountName=green;");

        cloud.command("account", "create", "photos");
        cloud.command("project", "move", "account/photos", "green");
        assertEquals(List.of("green", "photos"), project("green").accounts());
        refused("cannot be moved", "project", "move", "account/green", "default");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Needs(Prerequisite.BUBBLEWRAP)
    void aSandboxThatIsTurnedOnReachesWhatRuns() throws IOException {
        cloud.command("project", "create", "later", "--no-sandbox");
        cloud.command("deploy", worker, "--name", "boxed", "--project", "later",
                "--set", "work.WORD=" + Files.readSymbolicLink(Path.of("/proc/self/ns/pid")));
        assertFalse(awaitLog("boxed", "beside the node").contains("apart"));
        cloud.command("project", "set", "later", "--sandbox");
        awaitLog("boxed", "apart");
    }

    @Test
    void aHostNameBelongsToOneProject() {
        deploySite("shop", "blue-team", "example.com");
        deploySite("docs", "blue-team", "example.com/docs");
        for (String route : List.of("EXAMPLE.com/admin", "shop.localhost/admin", "staging-shop.localhost")) {
            refused("belongs to project 'blue-team'",
                    "deploy", site, "--name", "blog", "--project", "green", "--count", "web=0", "--route", "web=" + route);
        }
        deploySite("blog", "green", "blog.example.org");
        refused("belongs to project 'blue-team'", "deploy", site, "--name", "blog", "--route", "web=example.com/blog");
        refused("belongs to project 'blue-team'", "project", "move", "deployment/docs", "green");
        deploySite("news", "blue-team", "example.com/blog");
    }

    @Test
    void requestsAtTheSameTimeCannotPassAQuotaTogether() {
        cloud.command("project", "create", "small", "--no-sandbox", "--max-instances", "2");
        refused("may have 2 instances", "deploy", worker, "--name", "part-0", "--project", "small", "--count", "work=3");
        List<String> names = IntStream.range(0, 4).mapToObj(number -> "part-" + number).toList();
        names.forEach(name -> cloud.command("deploy", worker, "--name", name, "--project", "small", "--count", "work=0"));

        List<Integer> statuses = names.stream().map(name -> CompletableFuture.supplyAsync(
                        () -> cloud.http("node-1", "POST", "/api/v1/deployments/" + name + "/scale", "{\"work\": 1}"),
                        Thread::startVirtualThread)).toList()
                .stream().map(CompletableFuture::join).map(HttpResponse::statusCode).toList();
        assertEquals(List.of(200, 200, 409, 409), statuses.stream().sorted().toList());
        assertEquals(new ProjectApi.Quota(2, 2), project("small").instances());

        String running = names.get(statuses.indexOf(200));
        cloud.command("stop", running);
        cloud.command("project", "set", "small", "--max-instances", "none", "--max-memory", "200M");
        refused("may have 200 MiB", "start", running);
    }

    @Test
    void aDigestGivesNobodyTheCodeOfAnotherProject() throws IOException {
        String own = zip("own", "roles.work { kind = worker, command = [sh, run.sh], settings.WORD = private }");
        String digest = FileDigest.of(Path.of(own));
        Map<String, String> blue = operatorOf("blue-team");
        Map<String, String> green = operatorOf("green");
        cloud.command(blue, "deploy", own, "--name", "own", "--count", "work=0");
        assertTrue(project("blue-team").deployments().contains("own"));

        assertEquals(200, send(blue, "GET", "/api/v1/packages/" + digest).statusCode());
        assertEquals(404, send(green, "GET", "/api/v1/packages/" + digest).statusCode());
        assertEquals(400, send(green, "PUT", "/api/v1/deployments/copy?package=" + digest).statusCode());
        cloud.command(green, "deploy", own, "--name", "copy", "--count", "work=0");
    }

    @Test
    void aProjectIsRemovedOnlyWhenItOwnsNothingAndComesBackFromABackup() {
        String backups = files.resolve("backups").toString();
        cloud.command("project", "create", "saved", "--no-sandbox", "--max-instances", "7");
        cloud.command("deploy", worker, "--name", "kept", "--project", "saved", "--count", "work=0");
        cloud.command("queue", "create", "orders", "--project", "saved");
        cloud.command("backup", backups);
        refused("still owns deployment kept", "project", "rm", "saved");
        refused("cannot be removed", "project", "rm", "default");

        cloud.command("project", "move", "deployment/kept", "green");
        refused("belongs to project 'green' here", "restore", backups, "--deployment", "kept", "--replace");
        cloud.command("rm", "kept", "--purge");
        cloud.command("restore", backups, "--deployment", "kept");
        assertEquals(List.of("kept"), project("saved").deployments());
        assertEquals(7, project("saved").instances().limit());

        cloud.command("rm", "kept", "--purge");
        refused("has queue orders", "project", "rm", "saved");
        cloud.command("project", "rm", "saved", "--delete-data");
        JsonNode listed = cloud.command("project", "list", "--json").json();
        assertFalse(listed.findValuesAsText("name").contains("saved"));
        refused("no project named 'saved'", "deploy", worker, "--name", "kept", "--project", "saved");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Needs(Prerequisite.BUBBLEWRAP)
    void aRestoreNeverTakesASandboxAway() {
        String backups = files.resolve("before-the-sandbox").toString();
        cloud.command("project", "create", "fenced", "--no-sandbox", "--max-instances", "3");
        cloud.command("backup", backups);
        cloud.command("project", "set", "fenced", "--sandbox", "--max-instances", "4");

        cloud.command("restore", backups, "--project", "fenced", "--replace");

        assertEquals(3, project("fenced").instances().limit());
        assertTrue(project("fenced").sandbox());
    }

    @Test
    void quotasOfStorageAreSetOneByOneAndComeBackFromABackup() {
        String backups = files.resolve("with-quotas").toString();
        cloud.command("project", "create", "bound", "--no-sandbox", "--max-instances", "5", "--max-databases", "2",
                "--max-database-size", "1G", "--max-images", "2G");
        cloud.command("project", "set", "bound", "--max-snapshots", "3G");
        ProjectApi.Project saved = project("bound");
        assertEquals(List.of(2L, 1_024L, 2_048L, 3_072L), Stream.of(saved.databaseCount(), saved.databasesMib(),
                saved.imagesMib(), saved.snapshotsMib()).map(ProjectApi.Quota::limit).toList());
        cloud.command("backup", backups);

        cloud.command("project", "set", "bound", "--max-images", "none", "--max-databases", "9");
        assertFalse(cloud.command("project", "show", "bound", "--json").json().has("imagesMib"));
        cloud.command("restore", backups, "--project", "bound", "--replace");
        assertEquals(saved, project("bound"));
        Await.until("the quota is a metric", () -> cloud.http("node-1", "GET", "/metrics", "").body().lines()
                .anyMatch(line -> line.startsWith("lazuli_project_databases_limit{") && line.contains("\"bound\"")));
    }

    @Test
    void aRestoreGivesNoDataToTheAccountOfAnotherProjectUnlessThatIsNamed() {
        String backups = files.resolve("letters").toString();
        cloud.command("account", "create", "letters", "--project", "blue-team");
        cloud.command("queue", "create", "drafts", "--account", "letters");
        cloud.command("backup", backups, "--account", "letters");
        cloud.command("queue", "delete", "drafts", "--account", "letters");
        cloud.command("project", "move", "account/letters", "default");

        refused("belongs to project 'default' here", "restore", backups);
        cloud.command("restore", backups, "--account", "letters", "--as", "letters");
        assertTrue(cloud.command("queue", "list", "--account", "letters").text().contains("drafts"));
    }

    private static Map<String, String> operatorOf(String project) {
        return Map.of("LAZULI_ADMIN_TOKEN",
                cloud.command("token", "create", project + "-ci", "--role", "operator", "--project", project).text().strip());
    }

    private static HttpResponse<String> send(Map<String, String> variables, String method, String path) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.sendAsync(HttpRequest.newBuilder(URI.create(cloud.adminEndpoint("node-1") + path))
                    .header("Authorization", "Bearer " + variables.get("LAZULI_ADMIN_TOKEN")).timeout(Await.PATIENCE)
                    .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString()).join();
        }
    }

    private static void deploySite(String name, String project, String route) {
        cloud.command("deploy", site, "--name", name, "--project", project, "--count", "web=0", "--route", "web=" + route);
    }

    private static ProjectApi.Project project(String name) {
        return cloud.admin().call(ProjectApi.SHOW, new ProjectApi.OfProject(name));
    }

    private static String awaitLog(String deployment, String line) {
        Await.until("the log of " + deployment + " has " + line, () -> cloud.run("logs", deployment).text().contains(line));
        return cloud.command("logs", deployment).text();
    }

    private static void refused(String cause, String... arguments) {
        Output output = cloud.run(arguments);
        assertNotEquals(0, output.status(), output.text());
        assertTrue((output.error() + output.text()).contains(cause), output.error());
    }

    private static String zip(String name, String roles) throws IOException {
        Path file = files.resolve(name + ".zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> entry : Map.of("META-INF/lazuli/service.conf", roles, "run.sh", SCRIPT).entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file.toString();
    }
}
