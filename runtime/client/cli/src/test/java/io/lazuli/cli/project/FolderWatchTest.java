package io.lazuli.cli.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.deployment.ProjectName;
import io.lazuli.cli.terminal.CliException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderWatchTest {

    @TempDir
    Path folder;

    @Test
    void filesOfEditorsAreNoChangeAndAChangeDuringADeployIsNotMissed() throws Exception {
        FolderWatch watch = new FolderWatch(folder);
        Files.writeString(folder.resolve(".app.js.swp"), "x");
        assertEquals(Map.of(), watch.look());
        Files.writeString(folder.resolve("app.js"), "x");
        watch.awaitChange();
        assertEquals(Set.of("app.js"), watch.look().keySet());
    }

    @Test
    void aFolderNamesItsDeploymentUnlessItsServiceConfDoes() throws Exception {
        assertEquals("my-cafe-2-0", ProjectName.ofDeployment("My Café 2.0"));
        assertEquals("a--b", ProjectName.ofDeployment("a--b"));
        assertTrue(assertThrows(CliException.class, () -> ProjectName.ofDeployment("商店")).getMessage().contains("--name"));
        Files.writeString(folder.resolve("service.conf"), "name = shop");
        assertEquals("shop", ProjectName.ofDeployment(folder));
    }
}
