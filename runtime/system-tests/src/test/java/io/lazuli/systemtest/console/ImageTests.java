package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The views of images, on a role without instances. */
abstract class ImageTests extends ConsoleTests {

    @AfterEach
    void removeTheDeployment() {
        api("DELETE", "/deployments/forge", null);
    }

    @Test
    void imagesAreListedWithTheirUsersAndShownWithRolesAndVersions(@TempDir Path folder) throws IOException {
        deploy(folder, "forge:1.24");
        deploy(folder, "forge:1.25");

        open("/images");
        assertThat(row("forge:1.24")).containsText("forge in version 1");
        assertThat(row("forge:1.25")).containsText("forge Live");
        row("forge:1.24").locator("a").click();
        assertThat(row("Version 2")).containsText("forge:1.25");
        open("/deployments/forge");
        assertThat(row("0 of 0")).containsText("forge:1.25");
    }

    private void deploy(Path folder, String tag) throws IOException {
        Path archive = new TestImage().layer(new TestTar().file("version", tag)).command("/forge")
                .writeArchive(folder.resolve("forge.tar"), tag);
        cloud.command("deploy", archive.toString(), "--name", "forge", "--port", "80", "--count", "web=0");
    }
}
