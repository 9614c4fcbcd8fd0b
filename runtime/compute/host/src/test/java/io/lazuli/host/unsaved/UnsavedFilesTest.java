package io.lazuli.host.unsaved;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.log.Mask;
import io.lazuli.host.packages.PackageFiles;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.agent.UnsavedPath;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class UnsavedFilesTest {

    private static final InstanceKey KEY = new InstanceKey("wiki", "web", 0);
    private static final CopyId COPY = new CopyId(KEY, 1);

    @TempDir
    Path data;

    private final List<LossOutbox.Loss> events = new ArrayList<>();
    private WatchedRun run;

    @BeforeEach
    void unpack() throws Exception {
        Path jar = data.resolve("package.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String name : List.of("./app.py", "grüße.txt", "conf/main.php", "data/pages/start.txt", "public/app.js",
                    "static/logo.png", "storage/.keep", "lib/plugins/acl/acl.php")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write('p');
            }
        }
        Path directory = Files.createDirectories(data.resolve("host/instances/wiki.web.0-a"));
        PackageFiles.unpack(jar, directory, () -> false);
        Path home = Files.createDirectories(data.resolve("host/instances/wiki.web.0-b/tmp"));
        run = new WatchedRun(KEY, "blue", 0, directory, Optional.of(home), Optional.of(jar), false,
                List.of("var/kept", "/tmp/.kept"), Optional.empty());
    }

    @Test
    void thePackageCachesAndVolumesDoNotCount() throws IOException {
        write("lib/__pycache__/a.pyc", "node_modules/.cache/a", ".next/cache/a", "tmp/pids/server", ".tmp/servlet-1/a.class",
                "log/production.log", "error.log.1", "app.pid", "data/cache/a", "var/kept/a", "~/.npm/a", "~/.cache/a",
                "~/upload-1/a", "~/.kept/a");

        assertEquals(new UnsavedSearch.Finding(KEY, List.of(), true), WrittenFiles.of(run, List.of(), () -> false));
    }

    @Test
    void theWidestDirectoryWithOnlyDataIsNamed() throws IOException {
        write("data/pages/start.txt", "public/uploads/2027/a.png", "static/avatars/a", "storage/a/b", "lib/plugins/new/a.php",
                "var/other/a", "db.sqlite3", "conf/local.php", "~/.node-red/lib/flows.json", "~/.gitconfig", "a\033[2J\n/b");

        assertEquals(List.of("a?[2J?/", "conf/", "data/", "db.sqlite3", "lib/plugins/new/", "public/uploads/", "static/avatars/",
                "storage/", "var/other/", "~/.gitconfig", "~/.node-red/"), found().stream().map(UnsavedPath::shown).toList());
        assertTrue(found().contains(new UnsavedPath("conf", UnsavedPath.Kind.DIRECTORY_WITH_CODE)));
    }

    @Test
    void aChangeOfTheSameLengthCounts() throws IOException {
        Files.setLastModifiedTime(run.directory().resolve("data/pages/start.txt"), FileTime.fromMillis(1));

        assertEquals(List.of(new UnsavedPath("data", UnsavedPath.Kind.DIRECTORY)), found());
    }

    @Test
    void linksAndPipesAreLeftAlone() throws Exception {
        Files.createSymbolicLink(run.directory().resolve("outside"), data);
        assertEquals(0, new ProcessBuilder("mkfifo", run.directory().resolve("pipe").toString()).start().waitFor());

        assertEquals(List.of(), found());
    }

    @Test
    void aSearchThatMeetsALimitSaysSo() throws IOException {
        AtomicInteger steps = new AtomicInteger();
        assertFalse(WrittenFiles.of(run, List.of(), () -> steps.incrementAndGet() > 3).complete());

        write(IntStream.range(0, 30).mapToObj(number -> "file-" + number).toArray(String[]::new));
        write("data/a");
        assertFalse(WrittenFiles.of(run, List.of(), () -> false).complete());
        assertEquals(WrittenFiles.MAX_PATHS + 1, found().size());
    }

    @Test
    void aFileAtThePathOfAVolumeIsFoundButNotThroughALink() throws IOException {
        write("db/main", "~/.app/state");
        Files.createSymbolicLink(run.directory().resolve("link"), Path.of("db"));

        assertEquals(List.of("db/main", "~/.app/state", "/tmp/.app/state"), FilesAtVolumes.of(run,
                List.of("db", "db/main", "db/none", "link/main", "/db/main", "~/.app", "~/.app/state", "/tmp/.app/state")));
    }

    @Test
    void onlyANewVolumeOfTheSuccessorKeepsFiles() throws IOException {
        write("data/a", "storage/a");
        UnsavedFiles files = node();
        var unused = files.watch(COPY, Mask.NONE, run);
        CompletableFuture<List<UnsavedSearch.Finding>> answer = new CompletableFuture<>();

        files.search(List.of(new UnsavedSearch.Replaced(
                KEY, 1, List.of(new VolumeMount("new", "data", 1), new VolumeMount("old", "storage", 1)))), answer::complete);

        assertEquals(List.of(new UnsavedPath("storage", UnsavedPath.Kind.DIRECTORY)), answer.join().getFirst().paths());
    }

    @Test
    void aCrashLoopHasOneEventAndAStopAnother() throws IOException {
        write("data/a");
        UnsavedFiles files = node();
        files.assign(List.of(new InstanceSpec(KEY, 1, "", RoleKind.WEB, "", Isolation.PROCESS, Map.of(), 1, 1)));
        for (int crash = 0; crash < 3; crash++) {
            files.watch(COPY, Mask.NONE, run).close();
            files.flush().join();
        }
        assertEquals(1, sent().size());

        files.assign(List.of());
        files.watch(COPY, Mask.NONE, run).close();
        files.flush().join();
        assertEquals(2, sent().size());
    }

    @Test
    void aKilledNodeReportsOnceAtItsNextStartAndWaitsForTheStore() throws IOException {
        write("data/a");
        var unused = node().watch(COPY, Mask.NONE, run);

        for (int start = 0; start < 2; start++) {
            UnsavedFiles next = node();
            next.reportLeftovers();
            next.flush().join();
            new LossOutbox(data.resolve("losses"), losses -> false).send();
        }

        assertEquals(List.of("blue"), sent().stream().map(LossOutbox.Loss::project).toList());
        assertTrue(Files.readString(data.resolve("log/instances/wiki/web.0.log")).contains("is deleted: data/"));
    }

    @Test
    void aKilledNodeNamesNoFileOfARunWithSecrets() throws IOException {
        write("password");
        var unused = node().watch(COPY, Mask.of(List.of("password")),
                new WatchedRun(KEY, "blue", 0, run.directory(), run.home(), run.unpacked(), true, List.of(), Optional.empty()));
        UnsavedFiles next = node();
        next.reportLeftovers();
        next.flush().join();

        assertFalse(sent().getFirst().message().contains("password"));
    }

    @Test
    void anEndWhoseSearchFailsHasAnEvent() throws IOException {
        Files.delete(run.unpacked().orElseThrow());
        UnsavedFiles files = node();
        files.watch(COPY, Mask.NONE, run).close();
        files.flush().join();

        assertTrue(sent().getFirst().message().endsWith("not all files could be checked"));
    }

    /** Its sweeps leave the run's directories to the test. */
    private UnsavedFiles node() {
        run.workDirectories().forEach(WorkDirectories::hold);
        return new UnsavedFiles(data, 1 << 20, outbox(), (key, beforeMillis) -> Set.of("old"), Clock.system());
    }

    private LossOutbox outbox() {
        return new LossOutbox(data.resolve("losses"), events::addAll);
    }

    private List<LossOutbox.Loss> sent() {
        outbox().send();
        return events;
    }

    private List<UnsavedPath> found() {
        return WrittenFiles.of(run, List.of(), () -> false).paths();
    }

    private void write(String... paths) throws IOException {
        for (String path : paths) {
            Path file = path.startsWith("~/") ? run.home().orElseThrow().resolve(path.substring(2))
                    : run.directory().resolve(path);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "written");
        }
    }
}
