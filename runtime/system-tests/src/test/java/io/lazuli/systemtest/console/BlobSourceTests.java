package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import io.lazuli.systemtest.blobs.BlobRoles;
import io.lazuli.systemtest.support.TestPackage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The view of a deployment whose role takes the changes of blobs. */
abstract class BlobSourceTests extends ConsoleTests {

    @Test
    void aRoleShowsItsSourceAndItsBacklog(@TempDir Path files) throws IOException {
        String jar = TestPackage.of("roles.work { kind = queue, instances = 0, blobs = \"scans-*/<b>/\", class = \""
                + BlobRoles.Noting.class.getName() + "\" }", BlobRoles.class).write(files.resolve("scanner.jar"));
        cloud.command("blob", "put", jar, "scans-1/<b>/one");
        cloud.command("deploy", jar, "--no-wait");
        open("/deployments/scanner");
        assertThat(row("scans-*/<b>/").locator("td").nth(3)).hasText("1");
        cloud.command("rm", "scanner");
    }
}
