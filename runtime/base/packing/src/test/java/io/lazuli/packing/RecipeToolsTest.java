package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.PackageMirror;
import io.lazuli.packing.recipe.Recipes;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts of recipes with the real Node.js and Python. */
@Tag(Area.RECIPES)
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RecipeToolsTest {

    private static final String REGISTRY_FILES = """
            key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
            openssl req -x509 $key -keyout ca.key -out ca.pem -subj /CN=private-ca
            openssl req -x509 $key -keyout server.key -out server.pem -subj /CN=registry -CA ca.pem -CAkey ca.key \
            -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE
            mkdir package etc
            echo '{"name": "private-library", "version": "1.0.0"}' >package/package.json
            tar czf private-library.tgz package
            echo "cafile=$PWD/ca.pem" >etc/npmrc
            """;

    @TempDir
    Path directory;

    private final Map<String, String> variables = new HashMap<>();
    private Process registry;
    private Path folder;
    private String log;

    @AfterEach
    void stopRegistry() {
        Optional.ofNullable(registry).ifPresent(Process::destroy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pnpm@10.18.0", "yarn@1.22.22", "yarn@4.9.2"})
    @Needs({Prerequisite.NODE_JS, Prerequisite.OPENSSL})
    void aManagerTrustsTheCaOfNpmsGlobalSettings(String manager) throws Exception {
        startRegistry();

        int exitCode = build("server.js=", "package.json=" + """
                {"packageManager": "%s", "dependencies": {"private-library": "1.0.0"}, "scripts": {
                 "heroku-prebuild": "test ! -e node_modules/private-library && echo before >>calls",
                 "heroku-cleanup": "test -e node_modules/private-library && echo after >>calls"}}
                """.formatted(manager), ".yarnrc.yml=enableImmutableInstalls: false");

        assertEquals(0, exitCode, log);
        assertEquals(List.of("before", "after"), Files.readAllLines(folder.resolve("calls")));
        assertFalse(log.contains("lazuli: warning"), log);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pnpm@12.32.0", "bun@1.5.0"})
    @Tag("long")
    @Needs({Prerequisite.NODE_JS, Prerequisite.OPENSSL})
    void aManagerThatRunsWithoutNodeTrustsThatCaToo(String manager) throws Exception {
        aManagerTrustsTheCaOfNpmsGlobalSettings(manager);
    }

    @Test
    @Needs({Prerequisite.NODE_JS, Prerequisite.OPENSSL})
    void aCaThatNpmDoesNotTrustStaysUntrusted() throws Exception {
        startRegistry();
        Files.delete(directory.resolve("etc/npmrc"));

        assertNotEquals(0, build("server.js=", "package.json={\"packageManager\": \"yarn@1.22.22\"}"));
        assertTrue(log.contains("UNABLE_TO_VERIFY_LEAF_SIGNATURE"), log);
    }

    @Test
    @Needs(Prerequisite.NODE_JS)
    void onlyAVersionOfNpmThatTheToolchainLacksGetsAWarning() throws Exception {
        assertEquals(0, build("server.js=", "package.json={\"engines\": {\"npm\": \">=6\"}, \"volta\": {\"npm\": \"6.1.0\"}}"));

        assertTrue(log.contains("asks for npm 6.1.0") && !log.contains("asks for npm >=6"), log);
    }

    @Test
    @Needs(Prerequisite.PYTHON)
    void herokusHooksOfPythonRunAlsoIfTheyAreNotExecutable() throws Exception {
        int exitCode = build("requirements.txt=no-such-library", "main.py=", "bin/pre_compile=: >\"$BUILD_DIR/requirements.txt\"",
                "bin/post_compile=#!/usr/bin/env python\nimport sys\nopen('seen', 'w').write(sys.prefix)");

        assertEquals(0, exitCode, log);
        assertTrue(Files.readString(folder.resolve("seen")).endsWith(".lazuli-tools/python"));
    }

    @Test
    @Needs(Prerequisite.PYTHON)
    void aHookThatFailsEndsTheBuild() throws Exception {
        assertNotEquals(0, build("main.py=", "bin/post_compile=exit 3"));
        assertTrue(log.contains("bin/post_compile has failed"), log);
    }

    @Test
    @Needs(Prerequisite.PYTHON)
    void aPipfileWhoseLibrariesCannotBeHadStillBuildsWithAProcfile() throws Exception {
        variables.putAll(Map.of("PIP_NO_INDEX", "1", "PIP_FIND_LINKS", directory.toString()));

        assertEquals(0, build("Pipfile=[", "Procfile=web: python3 app.py"), log);
        assertTrue(log.contains("there is no Pipfile.lock") && log.contains("the Pipfile is passed over"), log);
    }

    private void startRegistry() throws Exception {
        assertEquals(0, run(directory, REGISTRY_FILES), log);
        registry = new ProcessBuilder("sh", "-c", "exec node \"$0\" \"$(npm config get registry)\"",
                Path.of("src/test/resources/recipes/private-registry.mjs").toAbsolutePath().toString())
                .directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        variables.putAll(PackageMirror.NPM.variables(URI.create(registry.inputReader().readLine())));
        // The global settings of npm are below this prefix.
        variables.putAll(Map.of("PREFIX", directory.toString(), "NPM_CONFIG_FETCH_RETRIES", "0"));
    }

    private int build(String... files) throws Exception {
        folder = Folders.write(directory, files);
        for (String name : List.of("HOME", "TMPDIR", BuildPlan.CACHE_VARIABLE)) {
            variables.put(name, Files.createTempDirectory(directory, name).toString());
        }
        return run(folder, Recipes.plan(Selection.of(DiskFolder.of(folder), any -> true).tree(), Optional.empty()).script());
    }

    private int run(Path place, String script) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(place.toFile()).redirectErrorStream(true);
        shell.environment().putAll(variables);
        Process process = shell.start();
        log = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor();
    }
}
