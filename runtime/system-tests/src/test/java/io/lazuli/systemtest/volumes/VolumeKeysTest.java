package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.Deployment.DeclaredVolume;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How volumes get into a version, through the command line. Most deployments are stopped, so that their updates are quick. */
@Tag(Area.SNAPSHOTS)
class VolumeKeysTest {

    @AutoClose
    private static TestCloud cloud;
    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() throws IOException {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
        Files.writeString(Files.createDirectories(folder.resolve("META-INF/lazuli")).resolve("service.conf"), """
                roles.web { kind = web, command = [sleep, 3600], instances = 0 }
                roles.work { kind = worker, command = [sleep, 3600], instances = 0 }
                """);
    }

    @Test
    void aFlagOutlivesDeploysAndRollbacksUntilItIsTakenAway() {
        deploy("wiki", "");
        run("set wiki --min-ready 0 --volume var/files");
        run("set wiki --min-ready 0 --no-volume work.var-files");
        run("set wiki --min-ready 0 --volume var-files,size=20G");
        deploy("wiki", "");
        assertEquals(Map.of("web", List.of(new DeclaredVolume("var-files", "var/files", 20L << 30))), volumes("wiki"));
        run("set wiki --min-ready 0 web.volumes.var-files.size=30G");
        assertTrue(run("rollback wiki --min-ready 0 --to 1").error().contains("keeps its volume 'var-files'"));
        assertEquals(Map.of("web", List.of(new DeclaredVolume("var-files", "var/files", 30L << 30))), volumes("wiki"));

        refused("is stopped", "rollback wiki --with-data");
        refused("no volume 'other'", "set wiki --no-volume other");
        refused("--sandbox", "set wiki --volume ~/.app");
        refused("scale.max = 1", "scale wiki web --auto --max 3");
        assertTrue(cloud.run("deploy", folder.toString(), "--name", "wiki", "--staged").error().contains("without --staged"));
        assertTrue(run("set wiki --min-ready 0 --unset web.volumes.var-files").error().contains("its files stay"));
    }

    @Test
    void thatInstancesShareNothingIsToldOnce() {
        deploy("memo", "--volume work.data");
        run("start memo");
        assertTrue(run("scale memo work=2 --no-wait").text().contains("Instances share nothing"));
        assertFalse(run("scale memo work=3 --no-wait").text().contains("Instances share nothing"));
        run("stop memo");
        refused("as in --key ROLE.ports.NAME=VALUE", "set memo --key ports.ssh=22");
    }

    @Test
    void requestsAtTheSameTimeCannotPassTheQuotaTogether() {
        run("project create small --no-sandbox --max-volumes 2G");
        List<String> names = List.of("part-0", "part-1", "part-2", "part-3");
        names.forEach(name -> deploy(name, "--project small --volume data,size=1G"));
        List<Integer> statuses = names.stream().map(name -> CompletableFuture.supplyAsync(
                        () -> cloud.http("node-1", "POST", "/api/v1/deployments/" + name + "/scale", "{\"work\": 1}"),
                        Thread::startVirtualThread)).toList()
                .stream().map(answer -> answer.join().statusCode()).toList();

        assertEquals(List.of(200, 200, 409, 409), statuses.stream().sorted().toList());
        assertEquals(new ProjectApi.Quota(2_048, 2_048),
                cloud.admin().call(ProjectApi.SHOW, new ProjectApi.OfProject("small")).volumesMib());
        refused("may have 2048 MiB of volumes", "set " + names.get(statuses.indexOf(200)) + " --volume data,size=2G");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aReachedQuotaRefusesOnlySnapshotsByHand(@TempDir Path hoard, @TempDir Path backups) throws IOException {
        Files.writeString(hoard.resolve("Procfile"), "worker: head -c 2000000 /dev/urandom >> data/noise; exec sleep 3600");
        run("project create hoarder --no-sandbox --max-snapshots 1M");
        run("deploy " + hoard + " --name hoard --project hoarder --volume data --min-ready 0");
        run("backup " + backups);
        Await.until("the snapshot is counted", () ->
                cloud.admin().call(ProjectApi.SHOW, new ProjectApi.OfProject("hoarder")).snapshotsMib().used() > 1);

        refused("of its quota of 1.0 MiB for snapshots", "volume snapshot hoard/worker/0/data");
        run("set hoard --min-ready 0 WORD=other");
        run("backup " + backups);
        assertTrue(run("volume show hoard/worker/0/data --json").json().findValuesAsText("cause").contains("update"));
        run("project set hoarder --max-snapshots none");
        run("volume snapshot hoard/worker/0/data");
    }

    @Test
    @Needs(Prerequisite.BUBBLEWRAP)
    void aVolumeOutsideThePackageKeepsItsSandbox() {
        run("project create boxed --no-network");
        deploy("flows", "--project boxed --volume ~/.flows");
        refused("first update, move or remove flows", "project set boxed --no-sandbox");
        assertTrue(cloud.http("node-1", "POST", "/api/v1/deployments/flows/move?to=default", "").body().contains("a sandbox"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aRollbackNamesTheEarlierDataAndReturnsToItOnRequest(@TempDir Path diary) throws IOException {
        Files.writeString(diary.resolve("Procfile"), "worker: sh run.sh");
        Files.writeString(diary.resolve("run.sh"), """
                [ "$WORD" != bad ] || exit 1
                echo "$WORD" >> data/words
                echo has $(cat data/words).
                exec sleep 3600
                """);
        assertTrue(cloud.command("deploy", diary.toString(), "--name=diary", "--volume=data", "--set=WORD=a", "--min-ready=0")
                .text().contains("Volume 'data' of worker keeps data/"));
        awaitWords("a");
        assertFalse(run("set diary --min-ready 0 WORD=b").text().contains("Volume 'data'"));
        awaitWords("a b");
        String restore = "lazuli volume restore diary/worker/0/data --snapshot ";
        assertTrue(run("rollback diary --min-ready 0").error().contains(restore));
        awaitWords("a b a");
        run("rollback diary --min-ready 0 --to 1 --with-data");
        awaitWords("a a");
        refused(restore, "set diary WORD=bad");
    }

    @Test
    @Needs(Prerequisite.BUBBLEWRAP)
    void aVolumeBelowAppKeepsWhatIsWrittenByEitherPath(@TempDir Path site) throws IOException {
        Files.writeString(site.resolve("Procfile"), "worker: sleep 3600\nrelease: touch /app/storage/released");
        Files.writeString(Files.createDirectory(site.resolve("storage")).resolve("packed"), "");
        run("project create dokku --no-network");
        String deploy = "deploy " + site + " --name site --project dokku --min-ready 0 --volume /app/storage";
        run(deploy);
        cloud.command("exec", "site/worker/0", "--", "touch", "storage/relative", "/app/storage/absolute");
        assertTrue(run(deploy).text().contains("Nothing changes"));
        run("restart site --min-ready 0");

        assertEquals(0, cloud.run("exec", "site/worker/0", "--", "sh", "-c", "cd storage && ls absolute packed relative released")
                .status());
        refused("--volume worker.app-storage=storage", "deploy " + site + " --name unboxed --volume /app/storage");
        String warnings = run("project set dokku --no-sandbox").error();
        assertTrue(warnings.contains("no volume of site is shown below /app"), warnings);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aVolumeThatNamesAFileIsRefused(@TempDir Path notes) throws IOException {
        Files.writeString(notes.resolve("Procfile"), "worker: sleep 3600");
        Files.writeString(Files.createDirectory(notes.resolve("db")).resolve("seed"), "");
        String deploy = "deploy " + notes + " --name notes --min-ready 0";
        refused("where the package has a file", deploy + " --volume db/seed");
        refused("A file cannot be a volume", deploy + " --volume db.sqlite3");
        refused("the name of a file", deploy + " --volume ./db.sqlite3");
        run(deploy);
        run("exec notes/worker/0 -- touch db/main");

        refused("instance notes/worker/0 has a file", "set notes --key worker.volumes.main.path=db/main");
        refused("--volume worker.db-main=db,", "set notes --volume db/main");
        run("set notes --min-ready 0 --volume worker.db-main=db");
        run("exec notes/worker/0 -- test -f db/main");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDeploymentIsListedShownOpenedAndEnteredByItsName(@TempDir Path blog) throws IOException {
        Files.writeString(blog.resolve("service.conf"), """
                roles.web { kind = web, command = [sleep, 3600], instances = 0 }
                roles.work { kind = worker, command = [sleep, 3600] }
                roles.tidy { kind = job, command = ["true"], schedule = "0 3 * * *" }
                """);
        run("deploy " + blog + " --name blog --min-ready 0 --volume work.data");

        String url = run("open blog --no-browser").text().strip();
        assertTrue(url.startsWith("http://blog.localhost:"), url);
        assertTrue(run("apps").text().lines().anyMatch(line -> line.matches("blog .*running +1/1 +" + url + " .*version 1")));
        String info = run("info blog").text();
        List.of("work: worker role, 1 of 1 ready", "web: " + url, "blog/work/0/data at data", "tidy: 0 3 * * *")
                .forEach(part -> assertTrue(info.contains(part), info));
        run("exec blog -- test -d data");
        refused("blog/web has no instance", "exec blog/web -- true");
        refused("did you mean 'blog'?", "info blgo");
    }

    private static void awaitWords(String words) {
        Await.until("the volume has " + words, () -> cloud.run("logs", "diary/worker/0").text().contains("has " + words + "."));
    }

    private static Map<String, List<DeclaredVolume>> volumes(String name) {
        return cloud.admin().call(ConfigApi.SHOW, new OfDeployment(name)).volumes();
    }

    private static void deploy(String name, String options) {
        cloud.command(Stream.concat(Stream.of("deploy", folder.toString(), "--no-wait"),
                Stream.of(("--name " + name + " " + options).split(" "))).toArray(String[]::new));
        run("stop " + name);
    }

    private static Output run(String line) {
        return cloud.command(line.split(" "));
    }

    private static void refused(String cause, String line) {
        Output output = cloud.run(line.split(" "));
        assertNotEquals(0, output.status());
        assertTrue(output.error().contains(cause), output.error());
    }
}
