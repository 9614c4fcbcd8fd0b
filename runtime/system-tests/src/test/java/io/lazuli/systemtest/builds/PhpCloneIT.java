package io.lazuli.systemtest.builds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * PHP applications go from a clone to their first answer with one command. The node is not root, the project has a sandbox and
 * its own network, and all libraries come from a mirror with a password.
 */
@Tag(Area.RECIPES)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.BUBBLEWRAP, Prerequisite.CURL, Prerequisite.GIT,
        Prerequisite.PYTHON, Prerequisite.PHP})
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PhpCloneIT {

    private static final String MIRROR_PASSWORD = "mirror-password";

    @AutoClose
    private static SealedMachine machine;
    private static Process mirror;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws Exception {
        // So curl can stand in for a proxy that ends TLS.
        machine = new SealedMachine("lazuli-php", "-Dlazuli.gateway.trusted-proxies.0=127.0.0.1");
        String home = machine.home().toString();
        runOutside("cp", "-r", "src/test/resources/builds", "src/test/resources/images", home);
        mirror = new ProcessBuilder("python3", home + "/builds/composer_mirror.py", "sh", home + "/enter", "0")
                .redirectError(machine.home().resolve("mirror.log").toFile()).start();
        assertEquals("ready", mirror.inputReader().readLine());
        machine.runAsRoot("sh", "-c",
                "echo 65534:200000:65536 > ids && mount --bind ids /etc/subuid && mount --bind ids /etc/subgid");
        machine.lazuli("up --nodes 1 --timeout 300");
        machine.lazuli("project set default --sandbox --network");
        machine.lazuli("mirror set composer http://ci:" + MIRROR_PASSWORD + "@127.0.0.1:4874/composer/");
    }

    @AfterAll
    static void stopMirror() {
        Optional.ofNullable(mirror).ifPresent(Process::destroy);
    }

    @Test
    void aLoneIndexIsServedAsInProduction() {
        cloneAndDeploy("plain", " --set GREETING=hello");

        assertEquals("plain 1 true 20M 200", get("plain", "pretty"));
        assertEquals("content\n 200", get("plain", ".well-known/file"));
        for (String path : List.of(".env", "%2eenv", "leak", ".hidden/file", ".htaccess", "private/file", "folder/", "Procfile",
                ".lazuli-tools/php/apache.conf")) {
            assertTrue(get("plain", path).endsWith(" 403"), path);
        }
        assertTrue(get("plain", "missing").endsWith(" 404"));
        assertEquals("hello Bearer x on 10.1.2.3 Apache 200",
                get("plain", "?show=GREETING,HTTP_AUTHORIZATION,HTTPS,REMOTE_ADDR,SERVER_SOFTWARE",
                        "-H", "Authorization: Bearer x", "-H", "X-Forwarded-Proto: https", "-H", "X-Forwarded-For: 10.1.2.3"));
        for (String scheme : List.of("http", "https")) {
            assertEquals(scheme + "://plain.localhost/folder/",
                    get("plain", "folder", "-H", "X-Forwarded-Proto: " + scheme, "-o", "/dev/null", "-w", "%{redirect_url}"));
        }
        awaitLog("plain", "Undefined variable $undefined");
        assertARequestOutlastsSigterm("plain");
    }

    @Test
    @Needs({Prerequisite.POSTGRESQL, Prerequisite.NODE_JS})
    void laravelMigratesItsDatabaseAndKeepsItsKey() {
        cloneAndDeploy("laravel", " --key databases=laravel --create-databases");

        assertEquals("true 200", get("laravel", "visit/first"));
        assertEquals("1 visits in pgsql, production\n 200", get("laravel", ""));
        assertEquals("production\n 200", get("laravel", "app.css"));
        assertEquals("uploaded\n 200", get("laravel", "storage/file.txt"));
        assertTrue(get("laravel", "library").contains("/vendor/laravel/framework/"));
        String failure = get("laravel", "fail");
        assertTrue(failure.endsWith(" 500") && !failure.contains("only for the log"), failure);
        awaitLog("laravel", "production.ERROR: only for the log");
        assertEquals("none",
                machine.run("lazuli", "exec", "laravel/web/0", "--", "sh", "-c", "grep -rl 'mirror-passwor[d]' . || echo none"));

        String encrypted = get("laravel", "encrypt", "-w", "");
        long downloads = downloads();
        deploy("laravel", "");
        assertEquals("kept 200", get("laravel", "decrypt", "-G", "--data-urlencode", "text=" + encrypted));
        assertEquals(downloads, downloads());
    }

    @Test
    @Tag("long")
    void symfonyRunsInProdWithoutALockFileOrAnHtaccess() {
        cloneAndDeploy("symfony", "");

        assertEquals("about of Symfony in prod with 64 200", get("symfony", "about"));
    }

    @Test
    @Tag("long")
    void aProcfileForHerokuWorks() throws IOException {
        cloneAndDeploy("heroku", " --build");
        assertEquals("included compiled\n 200", get("heroku", ""));

        Files.writeString(machine.home().resolve("heroku/Procfile"), "web: heroku-php-nginx -C nginx.conf web/\n");
        assertTrue(deploy("heroku", "").contains("heroku-php-nginx starts Apache here"));
        assertEquals("compiled\n 200", get("heroku", "any/route"));
    }

    @Test
    @Tag("long")
    @Needs(Prerequisite.DOKUWIKI)
    void dokuWikiHidesItsDataAndKeepsItInAVolume() throws Exception {
        runOutside("env", "-C", machine.home().toString(), "apt-get", "-qq", "download", "dokuwiki");
        cloneAndDeploy("dokuwiki", " --volume data --volume conf");

        assertTrue(get("dokuwiki", "doku.php").matches("(?s).*This topic does not exist yet.* 200"));
        get("dokuwiki", "doku.php", "-d", "id=start&do=save&wikitext=A+page+that+stays");
        machine.lazuli("restart dokuwiki");
        assertTrue(get("dokuwiki", "doku.php").matches("(?s).*A page that stays.* 200"));
        for (String path : List.of("data/pages/start.txt", "conf/dokuwiki.php", "conf/mime.conf", "inc/init.php")) {
            assertTrue(get("dokuwiki", path).endsWith(" 403"), path);
        }
    }

    @Test
    @Tag("long")
    @Needs({Prerequisite.UIDMAP, Prerequisite.IMAGE_TOOLS, Prerequisite.RUNC, Prerequisite.NODE_JS})
    void theOfficialImageGetsComposerNodeAndItsExtensionsAndServesAsRoot() throws IOException {
        machine.run("sh", "-c", "docker-registry serve images/registry.yml > registry.log 2>&1 &");
        Await.until("the registry listens", () -> !machine.run("ss", "-Hltn", "sport = 5000").isEmpty());
        machine.runAsRoot("bash", "-c", "PATH=$PATH:/usr/sbin bash builds/build-php-image");
        machine.runAsRoot("mount", "--bind", "/etc/passwd", "/usr/bin/composer");
        try {
            machine.run("bash", "builds/clone-php", "image");
            String refusal = machine.tryRun("sh", "-c", "cd image && lazuli deploy . 2>&1").out();
            assertTrue(refusal.contains("has no Composer") && refusal.contains("toolchain official on"), refusal);

            machine.lazuli("toolchain official on --mirror 127.0.0.1:5000 --http");
            String log = deploy("image", "");
            assertTrue(log.contains("$ apt-get update") && log.contains("composer:2") && log.contains("node:26"), log);
            assertEquals("42\n 200", get("image", "built.txt"));
            assertEquals("mysql pgsql de_DE [true,true,true] 200", get("image", ""));

            Files.writeString(machine.home().resolve("image/public/index.php"), "echo ' again';", StandardOpenOption.APPEND);
            assertFalse(deploy("image", "").contains("apt-get"));
            assertEquals("mysql pgsql de_DE [true,true,true] again 200", get("image", ""));
            assertARequestOutlastsSigterm("image");
        } finally {
            machine.runAsRoot("umount", "/usr/bin/composer");
        }
    }

    private static void assertARequestOutlastsSigterm(String name) {
        assertEquals("on 200", get(name, "last.php"));
        machine.lazuli("restart " + name);
        awaitLog(name, "the request has finished");
    }

    private static String cloneAndDeploy(String name, String flags) {
        machine.run("bash", "builds/clone-php", name);
        return deploy(name, flags);
    }

    private static String deploy(String name, String flags) {
        String log = machine.run("sh", "-c", "cd " + name + " && lazuli deploy ." + flags + " 2>&1");
        System.out.println(log);
        assertFalse(log.contains(MIRROR_PASSWORD), log);
        return log;
    }

    private static long downloads() {
        return machine.run("cat", "mirror.log").lines().filter(line -> line.contains("/dist/")).count();
    }

    private static void awaitLog(String deployment, String text) {
        Await.until("the log has " + text, () -> machine.lazuli("logs " + deployment).contains(text));
    }

    /** The status follows the body, unless the options have another {@code -w}. */
    private static String get(String deployment, String path, String... options) {
        return machine.run(Stream.concat(Stream.of("curl", "-sS", "-w", " %{http_code}", "-H",
                "Host: " + deployment + ".localhost", SealedMachine.GATEWAY + path), Stream.of(options)).toArray(String[]::new));
    }

    private static void runOutside(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> output = process.inputReader().lines().toList();
        assertEquals(0, process.waitFor(), output::toString);
    }
}
