package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher script, in a distribution without content, with JDKs that only say who they are and what they were given. */
class LauncherTest {

    @TempDir
    private Path root;
    private Path launcher;
    private Path home;

    private record Run(int status, String output) {}

    @BeforeEach
    void makeDistribution() throws IOException {
        Path distribution = Files.createDirectories(root.resolve("dist with blank"));
        home = Files.createDirectories(root.resolve("home"));
        for (String directory : List.of("bin", "lib", "samples")) {
            Files.createDirectories(distribution.resolve(directory));
        }
        for (String file : List.of(
                "lib/lazuli-kernel-0.1.jar", "lib/lazuli-backup-0.1.jar",
                "lib/lazuli-cli-0.1.jar", "lib/picocli-4.jar", "lib/jackson-databind-2.jar", "lib/jackson-annotations-2.jar",
                "lib/jackson-core-2.jar", "lib/config-1.jar", "lib/lazuli-node-0.1.jar", "built")) {
            Files.createFile(distribution.resolve(file));
        }
        launcher = distribution.resolve("bin/lazuli");
        Files.copy(Path.of("../../bin/lazuli"), launcher);
        assertTrue(launcher.toFile().setExecutable(true));
    }

    @Test
    void theJdkThatIsAskedForIsTaken() throws Exception {
        Path jdk = jdk("asked", "25.0.2");
        jdk("newer", "99");
        assertTrue(run(launcher, Map.of("LAZULI_JAVA_HOME", jdk.toString()), "ps").output().contains("jdk asked"));
    }

    @Test
    void anOldJdkThatIsAskedForIsRefused() throws Exception {
        Run run = run(launcher, Map.of("LAZULI_JAVA_HOME", jdk("old", "24.0.1").toString()), "ps");
        assertEquals(1, run.status());
        assertTrue(run.output().contains("is no JDK of version 25 or newer"), run.output());
    }

    @Test
    void anOldDefaultIsPassedOverForANewerOneBesideIt() throws Exception {
        Path old = jdk("old", "1.8.0_402");
        jdk(".jdks/jdk-999", "999-ea");
        Run run = run(launcher, Map.of("JAVA_HOME", old.toString(), "PATH", old.resolve("bin") + ":/usr/bin:/bin"), "ps");
        assertTrue(run.output().contains("jdk .jdks/jdk-999"), run.output());
    }

    @Test
    void argumentsArriveAsTheyWereGivenThroughASymbolicLink() throws Exception {
        Path link = Files.createSymbolicLink(root.resolve("link"), launcher);
        Run run = run(link, Map.of("LAZULI_JAVA_HOME", jdk("asked", "25").toString()), "queue", "put", "q", "a  b*");
        assertEquals(0, run.status());
        assertTrue(run.output().endsWith("[io.lazuli.cli.Main][queue][put][q][a  b*]\n"), run.output());
    }

    @Test
    void syncGetsTheBetterCompilerAndNativeAccess() throws Exception {
        Run run = run(launcher, Map.of("LAZULI_JAVA_HOME", jdk("asked", "25").toString()), "--context", "home", "sync", "dir");
        for (String option : List.of("[-XX:TieredStopAtLevel=4]", "[-Xmx512m]", "[--enable-native-access=ALL-UNNAMED]")) {
            assertTrue(run.output().contains(option), run.output());
        }
    }

    @Test
    void aNodeGetsItsOptionsAndThoseOfItsOwner() throws Exception {
        Path jdk = jdk("asked", "25");
        Path conf = Files.createFile(root.resolve("node.conf"));
        Files.createFile(root.resolve("jvm.options"));
        Run run = run(
                launcher, Map.of("LAZULI_JAVA_HOME", jdk.toString(), "LAZULI_NODE_OPTS", "-Xmx2g -Done"),
                "node", "--config", conf.toString(), "--join", "h:1");
        assertTrue(run.output().contains("[-Xmx512m]"), run.output());
        assertTrue(run.output().contains("[@" + root.resolve("jvm.options") + "][-Xmx2g][-Done][-cp]"), run.output());
        assertTrue(run.output().endsWith("[io.lazuli.node.Main][--config][" + conf + "][--join][h:1]\n"), run.output());
        assertFalse(run.output().contains("SharedArchiveFile"), run.output());
    }

    @Test
    void aCheckoutThatWasPulledRunsItsEarlierBuild() throws Exception {
        Files.delete(launcher.resolveSibling("../lib/lazuli-backup-0.1.jar"));
        Run run = run(launcher, Map.of("LAZULI_JAVA_HOME", jdk("asked", "25").toString()), "down");
        assertTrue(run.output().endsWith("[io.lazuli.cli.Main][down]\n"), run.output());
        assertFalse(run.output().contains("is missing") || run.output().contains("::"), run.output());
    }

    @Test
    void givingUpANodeIsACommandAndNoNode() throws Exception {
        Run run = run(launcher, Map.of("LAZULI_JAVA_HOME", jdk("asked", "25").toString()), "node", "remove", "node-3");
        assertTrue(run.output().endsWith("[io.lazuli.cli.Main][node][remove][node-3]\n"), run.output());
    }

    @Test
    void askingForHelpBuildsNothing() throws Exception {
        Run help = run(launcher, Map.of(), "build", "--help");
        assertEquals(0, help.status());
        assertTrue(help.output().startsWith("Usage: lazuli build [team-site]\nBuilds Lazuli again"), help.output());
        assertEquals(2, run(launcher, Map.of(), "build", "--hlep").status());
    }

    @Test
    void aCheckoutBuildsTheTeamSiteOnlyWhenItIsAskedFor() throws Exception {
        Path checkout = root.resolve("checkout with blank");
        Path script = Files.copy(launcher, Files.createDirectories(checkout.resolve("runtime/bin")).resolve("lazuli"));
        Path sources = Files.createDirectories(checkout.resolve("samples/team-site/src/main"));
        Files.createFile(checkout.resolve("samples/team-site/pom.xml"));
        Path jdk = jdk("asked", "25");
        Files.copy(jdk.resolve("bin/java"), jdk.resolve("bin/javac"));
        assertTrue(Files.writeString(jdk.resolve("bin/mvn"), """
                #!/bin/sh
                case $* in
                  *without-team-site*) mkdir -p runtime/node/target/lazuli/samples && touch runtime/node/target/lazuli/built ;;
                  *'-pl samples/team-site '*) touch samples/team-site/target/team-site.jar ;;
                esac
                """).toFile().setExecutable(true));
        Map<String, String> environment =
                Map.of("LAZULI_JAVA_HOME", jdk.toString(), "PATH", jdk.resolve("bin") + ":/usr/bin:/bin");
        Path sample = checkout.resolve("runtime/node/target/lazuli/samples/team-site.jar");
        String[] beforeDeploy = {"build", "team-site", "--if-missing"};

        assertEquals(0, run(script, environment, "build").status());
        assertFalse(Files.exists(sample));
        Path ofRunningCloud = Files.createFile(sample.resolveSibling("cart.jar"));
        Path lockOfKilledBuild = Files.createDirectories(checkout.resolve("samples/team-site/target")).resolve("build.lock");
        Files.createSymbolicLink(lockOfKilledBuild, Path.of(String.valueOf(Integer.MAX_VALUE)));
        assertTrue(run(script, environment, beforeDeploy).output().contains("building the sample team-site"));
        assertTrue(Files.exists(sample) && Files.exists(ofRunningCloud));
        assertFalse(Files.isSymbolicLink(lockOfKilledBuild));
        assertEquals(new Run(0, ""), run(script, environment, beforeDeploy));

        Files.setLastModifiedTime(sources, FileTime.fromMillis(Files.getLastModifiedTime(sample).toMillis() + 60_000));
        assertTrue(run(script, environment, beforeDeploy).output().contains("sources of team-site are newer"));
        run(script, environment, "build");
        assertFalse(Files.exists(sample));
    }

    @Test
    void theJvmGetsTheOwnersOptionsInUtf8() throws Exception {
        Path jdk = jdk("asked", "25");
        Files.writeString(jdk.resolve("bin/java"), "#!/bin/sh\nfor word; do case $word in @*) cat \"${word#@}\" ;; esac; done\n");
        String options = "-Dsome=\"$a `b` ü\"\n";
        for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            for (String mark : List.of("", "\uFEFF")) {
                Files.writeString(root.resolve("jvm.options"), mark + options, Charset.forName(encoding));
                assertEquals(new Run(0, options), run(launcher, Map.of("LAZULI_JAVA_HOME", jdk.toString()),
                        "node", "--config", root.resolve("node.conf").toString()), encoding);
            }
        }
    }

    @Test
    void onlyACloudOfUpOnASmallMachineInlinesLessUnlessItsOwnerChooses() throws Exception {
        String less = "FreqInlineSize";
        assertTrue(nodeLine(2, true, "# -XX:MaxInlineLevel=15").contains(less));
        assertFalse(nodeLine(2, true, "-XX:MaxInlineLevel=15").contains(less));
        assertFalse(nodeLine(2, false, "").contains(less));
        assertFalse(nodeLine(16, true, "").contains(less));
    }

    @Test
    void largeBuffersArePooledOnlyWhereTheDefaultMemorySuffices() throws Exception {
        String pooled = "lowMemory=false";
        assertTrue(nodeLine(2, false, "# -Xmx2g").contains(pooled));
        assertFalse(nodeLine(2, false, "-Xmx256m").contains(pooled));
        assertFalse(nodeLine(16, false, "").contains(pooled));
    }

    private String nodeLine(int cores, boolean ofUp, String ownersOptions) throws Exception {
        Path jdk = jdk("asked", "25");
        assertTrue(Files.writeString(jdk.resolve("bin/nproc"), "#!/bin/sh\necho " + cores).toFile().setExecutable(true));
        Files.writeString(root.resolve("jvm.options"), ownersOptions);
        Run run = run(launcher, Map.of("LAZULI_JAVA_HOME", jdk.toString(), "LAZULI_SHARED_GATEWAY_PORT", ofUp ? "0" : "",
                "PATH", jdk.resolve("bin") + ":" + System.getenv("PATH")), "node", "--config=" + root.resolve("node.conf"));
        assertTrue(run.output().contains("[io.lazuli.node.Main]"), run.output());
        return run.output();
    }

    @Test
    void anOwnersCollectorReplacesOurs() throws Exception {
        Path jdk = jdk("asked", "25");
        assertTrue(run(launcher, Map.of("LAZULI_JAVA_HOME", jdk.toString()), "node").output().contains("[-XX:+UseSerialGC]"));
        Run run = run(launcher, Map.of("LAZULI_JAVA_HOME", jdk.toString(), "LAZULI_NODE_OPTS", "-XX:+UseParallelGC"), "node");
        assertFalse(run.output().contains("SerialGC"), run.output());
    }

    @Test
    void withoutAUsableLocaleJvmsGetOneWithUtf8() throws Exception {
        Path jdk = jdk("asked", "25");
        Files.writeString(jdk.resolve("bin/java"), "#!/bin/sh\necho \"[$(locale charmap 2>&1)]\"\n");
        for (Map<String, String> locale : List.of(
                Map.of("LANG", ""), Map.of("LANG", "C"), Map.of("LC_ALL", "POSIX", "LANG", "C.UTF-8"),
                Map.of("LANG", "xx_XX.UTF-8"),
                Map.of("LANG", "C.UTF-8", "LC_TIME", "xx_XX.UTF-8"))) {
            Map<String, String> environment =
                    new HashMap<>(Map.of("LAZULI_JAVA_HOME", jdk.toString(), "LC_ALL", "", "LC_CTYPE", ""));
            environment.putAll(locale);
            for (String command : List.of("ps", "node")) {
                String output = run(launcher, environment, command).output();
                assertTrue(output.endsWith("[UTF-8]\n"), locale + " " + output);
            }
        }
    }

    @Test
    void theDistributionsOwnJdkGoesBeforeThatOfTheMachine() throws Exception {
        Files.move(jdk("own", "25"), launcher.resolveSibling("../jdk"));
        assertTrue(run(launcher, Map.of("JAVA_HOME", jdk("newer", "99").toString()), "ps").output().contains("jdk own"));
    }

    @Test
    void anInstalledDistributionKeepsArchivesInTheUsersCacheUntilAnUpgrade() throws Exception {
        Map<String, String> environment = Map.of("LAZULI_JAVA_HOME", jdk("asked", "25").toString(), "XDG_CACHE_HOME", "");
        Files.createFile(launcher.resolveSibling("../managed"));
        Path built = Files.writeString(launcher.resolveSibling("../built"), "first");
        run(launcher, environment, "node");
        Path archive = Files.createFile(home.resolve(".cache/lazuli").toFile().listFiles()[0].toPath().resolve("node.jsa"));
        assertTrue(run(launcher, environment, "node").output().contains("SharedArchiveFile=" + archive));
        Path cache = Files.createFile(archive.resolveSibling("node.aot"));
        assertTrue(run(launcher, environment, "node").output().contains("[-XX:AOTCache=" + cache + "]"));
        Map<String, String> ownSharing = new HashMap<>(environment);
        ownSharing.put("LAZULI_NODE_OPTS", "-Xshare:off");
        assertFalse(run(launcher, ownSharing, "node").output().contains("AOTCache"), "the JVM would refuse to start");
        Path java = home.resolve("asked/bin/java");
        Files.writeString(java, Files.readString(java) + "case $* in *-Xms64m*-version) exit 1 ;; esac\n");
        for (String heap : List.of("-Xms64m", "-Xms1g")) {
            ownSharing.put("LAZULI_NODE_OPTS", "-Dx=y " + heap);
            assertEquals(heap.equals("-Xms1g"), run(launcher, ownSharing, "node").output().contains("AOTCache"), heap);
        }
        Files.delete(cache);
        assertTrue(run(launcher, environment, "node").output().contains("SharedArchiveFile=" + archive), "without a cache");

        Files.writeString(built, "second");
        assertFalse(run(launcher, environment, "node").output().contains(archive.getParent().toString()));
        assertFalse(Files.exists(launcher.resolveSibling("../archives")));
    }

    @Test
    void noCommandWaitsForAnArchiveThatACloudRecords() throws Exception {
        Path java = jdk("asked", "25").resolve("bin/java");
        Files.writeString(java, Files.readString(java) + "case $* in *rehearse*) touch \"$HOME/recorded\" ;; esac\n");
        Map<String, String> environment = Map.of("LAZULI_JAVA_HOME", home.resolve("asked").toString());
        run(launcher, environment, "--data", "cloud", "up");
        Path archives = launcher.resolveSibling("../archives").toRealPath().toFile().listFiles()[0].toPath();
        Path marker = Files.createFile(archives.resolve("cli.jsa." + ProcessHandle.current().pid() + ".recording"));
        run(launcher, environment, "status");
        assertFalse(Files.exists(home.resolve("recorded")));
        assertTrue(run(launcher, environment, "node", "--config", "node.conf").output().contains(archives + "/role-host.aot"));

        Files.move(marker, archives.resolve("cli.jsa." + Integer.MAX_VALUE + ".recording"));
        run(launcher, environment, "status");
        assertTrue(Files.exists(home.resolve("recorded")));
    }

    /** A JDK whose java prints the JDK's name and its arguments, each in brackets. */
    private Path jdk(String name, String version) throws IOException {
        Path jdk = home.resolve(name);
        Files.createDirectories(jdk.resolve("bin"));
        Files.writeString(jdk.resolve("release"), "IMPLEMENTOR=\"test\"\nJAVA_VERSION=\"" + version + "\"\n");
        Path java = Files.writeString(jdk.resolve("bin/java"), """
                #!/bin/sh
                echo "jdk %s"
                for argument; do printf '[%%s]' "$argument"; done
                echo
                """.formatted(name));
        assertTrue(java.toFile().setExecutable(true));
        return jdk;
    }

    private Run run(Path script, Map<String, String> environment, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(script.toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().removeAll(List.of("LAZULI_JAVA_HOME", "JAVA_HOME", "LAZULI_NODE_OPTS", "LAZULI_CACHE"));
        builder.environment().put("HOME", home.toString());
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), output);
    }
}
