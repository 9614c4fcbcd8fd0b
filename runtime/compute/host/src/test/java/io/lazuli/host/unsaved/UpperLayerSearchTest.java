package io.lazuli.host.unsaved;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.spec.agent.UnsavedPath;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Prerequisite.USER_NAMESPACES)
class UpperLayerSearchTest {

    @TempDir
    Path upper;

    private final long startedSeconds = Instant.now().getEpochSecond() - 1;

    @Test
    void pidFilesCachesLogsAndSettingsNeverCount() throws IOException {
        write("run/nginx.pid", "var/cache/nginx/a", "var/lib/nginx/body/1", "opt/nginx/proxy_temp/1", "var/log/a", "tmp/a",
                "root/.cache/a", "etc/nginx/conf.d/default.conf", "etc/s6/app/supervise/status");
        Files.createFile(upper.resolve("etc/hosts"));

        assertEquals(List.of(), search(0));
    }

    @Test
    void whatAnEntrypointPreparesCountsOnlyIfItChangesLater() throws IOException {
        write("etc/passwd", "usr/share/nginx/html/env.js", "app/settings.yaml", "srv/logo.png");
        Files.setLastModifiedTime(upper.resolve("srv/logo.png"), FileTime.fromMillis(0));

        assertEquals(List.of(), search(startedSeconds));
        assertEquals(List.of("/app/", "/etc/passwd", "/srv/", "/usr/share/nginx/html/"), search(1));
    }

    @Test
    void dataIsNamedByItsDirectoryWhoeverOwnsIt() throws IOException {
        write("var/lib/mysql/shop/a.ibd", "app/uploads/2027/a.json", "dump.rdb", "config/app.db", "home/a", "srv/new\nline/a");

        assertEquals(List.of("/app/uploads/", "/config/", "/dump.rdb", "/home/a", "/srv/new?line/", "/var/lib/mysql/"),
                search(startedSeconds));
    }

    private void write(String... files) throws IOException {
        for (String file : files) {
            Files.createDirectories(upper.resolve(file).getParent());
            Files.writeString(upper.resolve(file), "x");
        }
    }

    private List<String> search(long seconds) throws IOException {
        WatchedRun run = new WatchedRun(new InstanceKey("shop", "web", 0), "blue", 0, upper, Optional.of(upper), Optional.empty(),
                false, List.of("/home/kept"), Optional.of(seconds));
        assertEquals(run, WatchedRun.parse(run.format()));
        OwnedFiles.chownTree(upper, 101, 101);
        try {
            UnsavedSearch.Finding found = WrittenFiles.of(run, List.of("/config"), () -> false);
            assertTrue(found.complete());
            return found.paths().stream().map(UnsavedPath::shown).toList();
        } finally {
            OwnedFiles.reclaimTree(upper);
        }
    }
}
