package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProfileWrapperTest {

    @TempDir
    Path root;
    private Path app;
    private final Map<String, String> variables = new HashMap<>(Map.of("LAZULI_INSTANCE_ID", "shop/web/0", "HOME", "/own"));

    @BeforeEach
    void makeFolder() throws IOException {
        app = Files.createDirectories(root.resolve("my * app/.profile.d")).getParent().toRealPath();
    }

    @Test
    void aLineRunsInTheShellOfTheScriptsWhichRunInTheirOrder() throws Exception {
        Files.writeString(app.resolve(".profile.d/b.sh"), "ORDER=${ORDER}b; return; ORDER=wrong");
        Files.writeString(app.resolve(".profile.d/a a.sh"), "ORDER=a; set -- other words");
        Files.writeString(app.resolve(".profile"), "set -u; ORDER=${ORDER}c; TOP=$HOME; false");
        assertEquals("abc " + app + " /own [7]", run(line("echo \"$ORDER $TOP $HOME\"; exit 7 # done")));
    }

    @Test
    void aProgramIsFoundOnThePathOfTheProfileAndGetsItsWordsAsTheyAre() throws Exception {
        Files.writeString(app.resolve(".profile.d/path.sh"), "export PATH=\"$PWD/bin:$PATH\"");
        Path tool = Files.createDirectory(app.resolve("bin")).resolve("tool");
        assertTrue(Files.writeString(tool, "#!/bin/sh\nprintf '<%s>' \"$@\"").toFile().setExecutable(true));
        assertEquals("<$HOME; *><><'> [0]", run(List.of("tool", "$HOME; *", "", "'")));
        assertTrue(run(List.of("absent")).endsWith("not found [127]"));
    }

    @Test
    void bashIsTakenOnlyWhereThereIsOne() throws Exception {
        if (Files.exists(Path.of("/bin/bash"))) {
            assertEquals("1 2 [0]", run(line("[[ -n $DYNO ]] && echo {1..2}")));
        }
        variables.put("PATH", root.toString());
        assertEquals("sh web.1 [0]", run(line("echo $0 $DYNO")));
    }

    @ParameterizedTest
    @CsvSource({"shop/mail-worker/9, mail-worker.10", "shop/release/run-3, release.3", "shop/web/run-4, run.4",
        "release/run-it/0, run-it.1", "'', run.1"})
    void dynoNamesTheInstanceUnlessItIsSet(String instance, String dyno) throws Exception {
        variables.put("LAZULI_INSTANCE_ID", instance);
        assertEquals(dyno + " [0]", run(List.of("printenv", "DYNO")));
        variables.put("DYNO", "own");
        assertEquals("own [0]", run(List.of("printenv", "DYNO")));
    }

    @Test
    void thePackageKeepsItsRulesWhenItIsPackedAgain() throws Exception {
        Files.writeString(app.resolve("Procfile"), "web: a\nrelease: b\nseed: c");
        Path packed = Packer.pack(app, root, ProcfileRules.HEROKU).file();
        assertEquals(-1, Files.mismatch(packed, Packer.pack(packed, root).file()));
        Config roles = ConfigFactory.parseString(Packer.serviceConf(packed).orElseThrow()).getConfig("roles");
        assertEquals(0, roles.getInt("seed.instances"));
        assertFalse(roles.hasPath("web.instances") || roles.hasPath("release.instances"));
    }

    @Test
    void aPlainProcfileKeepsItsReleasedRolesAndNamesTheFlag() throws Exception {
        Files.writeString(app.resolve("Procfile"), "seed: c");
        Packed plain = Packer.pack(app, root);
        assertEquals("roles.\"seed\" { kind = worker, command = [\"sh\", \"-c\", \"trap exit TERM; c\"] }\n",
                Packer.serviceConf(plain.file()).orElseThrow());
        assertTrue(plain.notes().getLast().contains("--heroku"));
    }

    private static List<String> line(String text) {
        return ConfigFactory.parseString(ShellLine.key(text, ProcfileRules.HEROKU)).getStringList("command");
    }

    /** The output, and the exit code in brackets. */
    private String run(List<String> command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(ProfileWrapper.WORDS.stream(), command.stream()).toList());
        builder.environment().remove("DYNO");
        builder.environment().putAll(variables);
        Process process = builder.directory(app.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return output.strip() + " [" + process.waitFor() + "]";
    }
}
