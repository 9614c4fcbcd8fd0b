package io.lazuli.systemtest.identity;

import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Area.ACCESS)
class IdentityWithoutHttpsTest {

    @Test
    void anInstanceNamesTheSettingThatItLacks(@TempDir Path scratch) throws IOException {
        String jar = TestPackage.of("roles.main { kind = worker, command = [sleep, 600], identity = on }")
                .write(scratch.resolve("app.jar"));
        try (TestCloud cloud = TestCloud.start(1)) {
            cloud.command("deploy", jar, "--no-wait");
            Await.until("the instance names the cause", () -> cloud.command("ps", "app", "--json").text()
                    .matches("(?s).*'identity = on' needs HTTPS for storage.*lazuli.tls.storage = optional.*"));
        }
    }
}
