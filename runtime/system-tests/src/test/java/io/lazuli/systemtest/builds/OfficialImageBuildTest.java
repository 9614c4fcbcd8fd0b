package io.lazuli.systemtest.builds;

import static io.lazuli.systemtest.builds.StandInImage.outputOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node builds in stand-ins for the official images. Their versions are so high that no machine has them. */
@Tag(Area.BUILDS)
@Needs({Prerequisite.RUNC, Prerequisite.BUSYBOX, Prerequisite.BUBBLEWRAP, Prerequisite.USER_NAMESPACES, Prerequisite.ROUTER,
    Prerequisite.GIT})
class OfficialImageBuildTest {

    private static final String SERVE = "httpd -f -p $HOST:$PORT";
    private static final String SHOW_COMMIT = "echo \"<$SOURCE_VERSION $LAZULI_COMMIT>\"";

    @AutoClose
    private static StandInRegistry registry;
    @AutoClose
    private static TestCloud cloud;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        registry = new StandInRegistry();
        registry.add("node:90", new StandInImage().script("/usr/local/bin/node", "echo v90.1.0")
                .script("/usr/local/bin/npm", "[ \"$1\" != run ] || node >built").build());
        registry.add("node:26", new StandInImage()
                .script("/usr/local/bin/node", "[ $1 = --version ] && echo v26.1.0 || echo assets >built")
                .script("/usr/local/lib/node_modules/npm/bin/npm-cli.js", "[ $1 != run ] || node assets.js")
                .script("/usr/local/lib/node_modules/npm/bin/npx-cli.js", "")
                .link("/usr/local/bin/npm", "../lib/node_modules/npm/bin/npm-cli.js")
                .link("/usr/local/bin/npx", "../lib/node_modules/npm/bin/npx-cli.js").build());
        registry.add("php:90.1-apache", new StandInImage().script("/usr/local/bin/php", "echo PHP 90.1.2").build());
        registry.add("composer:2", new StandInImage().script("/usr/bin/composer", "echo \"Composer with $(php)\"")
                .script("/usr/local/bin/php", "echo the wrong PHP").build());
        registry.add("golang:90.1", new StandInImage().script("/usr/local/bin/go", "echo go version go90.1.0").build());
        registry.add("own-go:1",
                new StandInImage().script("/usr/local/bin/go", "echo go version go89.1.0").build().user("1000"));
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
    }

    @BeforeEach
    void allow() {
        cloud.command("toolchain", "official", "on", "--mirror", registry.address(), "--http");
    }

    @Test
    void aVersionThatTheNodeLacksIsRefusedUntilOneCommandAllowsItsImage() throws IOException {
        write("package.json", "{\"engines\": {\"node\": \"90.x\"}, \"scripts\": {\"build\": \"make\"}}");
        write("Procfile", "web: " + SERVE);
        cloud.command("toolchain", "official", "off");
        Output refused = cloud.run("deploy", folder.toString(), "--name", "newer", "--build");
        assertNotEquals(0, refused.status());
        assertHas("'lazuli toolchain official on' by the cloud's owner, it is built in node:90", refused);

        cloud.command("toolchain", "official", "on");
        assertHas("Using Node.js 90.1.0 of node:90.", cloud.command("deploy", folder.toString(), "--name", "newer", "--build"));
        assertHas("v90.1.0", cloud.command("run", "newer/web", "--", "cat", "built"));
        assertHas("built in node:90", cloud.command("image", "list"));
    }

    @Test
    void companionsLendNodeAndComposerReadOnlyAndStayOutOfTheResult() throws IOException {
        writePhpWithAssets("web: " + SERVE);
        cloud.command("deploy", folder.toString(), "--name", "blog", "--build-command", """
                npm run build; composer >>built; touch /usr/local/bin/extension
                touch /.lazuli/companions/node/usr/local/bin/more || echo read-only >>built""");

        assertHas("assets Composer with PHP 90.1.2 read-only.", cloud.command("run", "blog/web", "--", "sh", "-c",
                "echo `cat built; command -v node; command -v composer; ls /.lazuli/companions 2>/dev/null`."));
    }

    @Test
    void nodeStaysInTheResultIfTheProcfileRunsIt() throws IOException {
        writePhpWithAssets("web: " + SERVE + "\nrender: npm run build && echo \"rendered `cat built`\"");
        cloud.command("deploy", folder.toString(), "--name", "rendering", "--build-command", "true");

        assertHas("rendered assets", cloud.command("run", "rendering/render"));
    }

    private void writePhpWithAssets(String procfile) throws IOException {
        write("composer.json", "{\"require\": {\"php\": \">=90.1\"}}");
        write("package.json", "{\"scripts\": {\"build\": \"node assets.js\"}}");
        write("Procfile", procfile);
    }

    @Test
    void aPreferredVersionGoesFirstAndIsOtherwiseNamedInAWarning() throws IOException {
        write("go.mod", "module shop\ngo 1.21\n");
        write(".go-version", "90.1");
        write("Procfile", "web: " + SERVE);
        String[] deploy = {"deploy", folder.toString(), "--name", "wishing", "--build-command", "true"};
        cloud.command("toolchain", "add", "go", "89", "own-go:1");
        assertHas("Using Go 90.1.0 of golang:90.1.", cloud.command(deploy));

        cloud.command("toolchain", "official", "off");
        assertHas("warning: the source asks for Go 90.1 (.go-version), but is built with Go 89.1.0", cloud.command(deploy));

        allow();
        write(".go-version", "90.2");
        assertHas("warning: the source asks for Go 90.2 (.go-version), but is built with Go 89.1.0", cloud.command(deploy));
    }

    @Test
    void theNodeBuildsWhatItCanAndWarnsOfAPreferredVersion() throws IOException {
        write("settings.gradle", "");
        write("build.gradle", "java { toolchain { languageVersion = JavaLanguageVersion.of(11) } }");
        write(".java-version", "17");
        write("Procfile", "worker: sleep 3600");
        Output built = cloud.command("deploy", folder.toString(), "--name", "own", "--build-command", "true", "--min-ready", "0");

        assertHas("Using the node's Java", built);
        assertHas("warning: the source asks for Java 11 (build.gradle), but is built with Java", built);
    }

    @Test
    void aTagThatTheMirrorLacksFailsTheBuildAndNamesTheWaysOut() throws IOException {
        write("package.json", "{\"engines\": {\"node\": \"90.7.1\"}, \"scripts\": {\"start\": \"node\"}}");
        Output failed = cloud.run("deploy", folder.toString(), "--name", "absent", "--build");

        assertNotEquals(0, failed.status());
        assertHas("node:90.7.1", failed);
        assertHas("another image with 'lazuli toolchain add'", failed);
    }

    @Test
    void thePermissionIsListedAuditedAndRestored() {
        Map<String, String> passphrase = Map.of("LAZULI_BACKUP_PASSPHRASE", "the passphrase of this backup");
        cloud.command(passphrase, "backup", folder.toString());
        assertFalse(cloud.command("toolchain", "official", "off", "--json").json().path("official").asBoolean(true));
        assertFalse(cloud.command("toolchain", "list").text().contains("Official"));
        cloud.command(passphrase, "restore", folder.toString(), "--replace");

        assertTrue(cloud.command("toolchain", "list", "--json").json().path("official").asBoolean());
        assertHas("Official images build", cloud.command("toolchain", "list"));
        assertHas("/toolchains/official", cloud.command("audit"));
    }

    @Test
    void aBuildAndItsRolesKnowTheCommitOfTheirCode() throws IOException, InterruptedException {
        write("Procfile", "web: " + SHOW_COMMIT + " && /bin/busybox " + SERVE + "\nshow: cat built && " + SHOW_COMMIT);
        String[] deploy = {"deploy", folder.toString(), "--name", "known", "--build-command", SHOW_COMMIT + " >built"};
        cloud.command(deploy);
        assertShows("< >", "< >");
        String id = commit();
        String clean = "<" + id + " " + id + ">";
        cloud.command(deploy);
        assertShows(clean, clean);
        assertHas(clean, cloud.command("logs", "known/web"));

        write("package.json", "{\"engines\": {\"node\": \"90.x\"}}");
        String dirty = "<" + id + " " + id + "-dirty>";
        assertHas("of node:90", cloud.command(deploy));
        assertShows(dirty, dirty);
        cloud.command("rollback", "known");
        assertShows(clean, clean);
        cloud.command("set", "known", "SOURCE_VERSION=own");
        assertShows(clean, "<own " + id + ">");
        assertHas("<own " + id + ">", cloud.command("run", "known/web", "--", "sh", "-c", SHOW_COMMIT));
    }

    private static void assertShows(String inBuild, String inJob) {
        assertEquals(inBuild + " " + inJob, String.join(" ", cloud.command("run", "known/show").text().lines()
                .filter(line -> line.contains("<")).map(line -> line.substring(line.indexOf('<'))).toList()));
    }

    private String commit() throws IOException, InterruptedException {
        return outputOf("sh", "-ec", "cd \"$0\"; git init -q 2>/dev/null; git add .; git -c user.name=Ada"
                + " -c user.email=ada@example -c commit.gpgsign=false commit -qm one; git rev-parse HEAD",
                folder.toString()).strip();
    }

    private static void assertHas(String part, Output output) {
        assertTrue((output.text() + output.error()).contains(part), output::toString);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }
}
