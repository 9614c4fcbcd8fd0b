package io.lazuli.systemtest.builds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.packing.Packer;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Procfiles with Heroku's rules, and what a deployment remembers for builds. */
@Tag(Area.BUILDS)
class HerokuRulesTest {

    @AutoClose
    private static TestCloud cloud;
    @TempDir
    Path root;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
    }

    @Test
    void linesWaitForScaleOrRunAlsoAfterARestore() throws Exception {
        Output first = deploy("lines", ProcfileRules.HEROKU, "release: test $DYNO$WORD = release.1hello\nmail: sleep 600\n"
                + "seed: echo $DYNO says $WORD");
        assertTrue(first.error().contains("and not 'mail', 'seed'; 'lazuli scale lines ROLE=1'"), first.toString());
        assertEquals("mail=0 release=0 seed=0", counts("lines"));
        cloud.command("scale", "lines", "mail=1");
        assertEquals(200, remember("lines", "'heroku': true, 'settings': ['PASSWORD=hunter2']"));
        JsonNode remembered = get("lines/config").path("build");
        assertTrue(remembered.path("heroku").asBoolean() && !remembered.toString().contains("hunter2"));
        assertEquals(1, get("lines/history").path("versions").size());

        String backups = root.resolve("backups").toString();
        cloud.command("backup", backups);
        cloud.command("rm", "lines", "--purge");
        cloud.command("restore", backups, "--deployment", "lines");
        cloud.command("start", "lines");
        assertEquals("mail=1 release=0 seed=0", counts("lines"));
        assertTrue(get("lines/config").at("/build/heroku").asBoolean());
        Output run = cloud.command("run", "lines/seed");
        assertTrue(run.text().matches("(?s).*run\\.\\d+ says hello.*"), run.toString());
        assertTrue(cloud.run("run", "lines/seed", "--", "ls").error().contains("would run and ignore these words"));
    }

    @Test
    void aRunningRoleKeepsItsCountAndARollbackStartsNoLine() throws Exception {
        deploy("counts", ProcfileRules.PLAIN, "mail: sleep 600\nseed: sleep 600");
        deploy("counts", ProcfileRules.PLAIN, "mail: sleep 600");
        deploy("counts", ProcfileRules.HEROKU, "mail: sleep 600\nseed: sleep 600");
        assertEquals("mail=1 seed=0", counts("counts"));
        cloud.command("rollback", "counts", "--to=1", "--min-ready=0");
        assertEquals("mail=1 seed=0", counts("counts"));
    }

    @Test
    void wrongSettingsForBuildsAreRefused() throws Exception {
        deploy("wrong", ProcfileRules.HEROKU, "seed: true");
        for (String change : List.of("'settings': ['web.A=1']", "'settings': ['']", "'settings': [null]", "'secrets': ['A']",
                "'settings': ['LAZULI_CACHE_DIR=/']", "'command': '\\u0000'")) {
            assertEquals(400, remember("wrong", change), change);
        }
        assertEquals(404, remember("wrong", "'secrets': ['A=absent']"));
        assertFalse(get("wrong/config").has("build"));
    }

    private Output deploy(String name, ProcfileRules rules, String procfile) throws Exception {
        Path app = Files.createDirectories(root.resolve(name));
        Files.writeString(app.resolve("Procfile"), procfile);
        Files.writeString(app.resolve(".profile"), "export WORD=hello");
        return cloud.command("deploy", Packer.pack(app, root, rules).file().toString(), "--name", name, "--min-ready=0");
    }

    private static int remember(String name, String fields) {
        String body = ("{'build': {" + fields + "}}").replace('\'', '"');
        return cloud.http("node-1", "POST", "/api/v1/deployments/" + name + "/config", body).statusCode();
    }

    private static JsonNode get(String path) {
        return ApiJson.tree(cloud.http("node-1", "GET", "/api/v1/deployments/" + path, "").body());
    }

    private static String counts(String name) {
        StringJoiner counts = new StringJoiner(" ");
        get(name).path("roles").forEach(role -> counts.add(role.path("name").asText() + "=" + role.path("instances")));
        return counts.toString();
    }
}
