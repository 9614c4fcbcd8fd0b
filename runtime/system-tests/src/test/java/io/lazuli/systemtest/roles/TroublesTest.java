package io.lazuli.systemtest.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.systemtest.support.RoleJar;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job and a queue role fail while every instance is Ready. */
@Tag(Area.COMMANDS)
class TroublesTest {

    private static final String SERVICE = """
            roles.mail { kind = queue, class = "%s", max-attempts = 1, isolation = node }
            roles.report { kind = job, schedule = "* * * * *", command = [sh, -c, "test -e %s || exit 3"] }
            """;

    @TempDir
    private Path files;
    private TestCloud cloud;

    public static final class Mail implements QueueRole {
        @Override
        public void onMessage(RoleMessage message, RoleContext context) {
            throw new IllegalStateException("no mailbox " + message.text());
        }
    }

    @Test
    void failingWorkIsShownToItsOwnersUntilItIsMendedAndFailsNoScript() throws IOException {
        try (TestCloud started = TestCloud.start(1, "lazuli.store.max-groups = 1", "lazuli.admin.token = a-token-that-is-long")) {
            cloud = started;
            run("deploy", jar().toString());
            run("queue", "put", "mail", "ada");
            awaitStatus(status -> status.contains("the queue mail-poison holds 1 message that shop/mail has given up"));
            // A message that is being moved when the time jumps would come again.
            Await.until("the message has left its queue", () -> run("queue", "list").matches("(?s).*\nmail +0\\b.*"));
            cloud.advance(Duration.ofMinutes(1));
            awaitStatus(status -> status.contains("of shop/report ha"));

            String doctor = cloud.run(Map.of(), "doctor", "--json").text();
            for (String part : new String[] {"no mailbox ada", "lazuli queue requeue mail", "lazuli jobs logs shop/report/"}) {
                assertTrue(doctor.contains(part), doctor);
            }
            assertFalse(doctor.matches("(?s).*\"(warning|failure)\",\\s*\"check\" : \"work\".*"), doctor);
            assertEquals(200, cloud.http("node-1", "GET", "/api/v1/ready", "").statusCode());
            String metrics = metrics();
            assertTrue(metrics.contains("lazuli_troubles{deployment=\"shop\",kind=\"poison\",role=\"mail\"} 1.0"), metrics);
            assertTrue(metrics.contains("lazuli_troubles{deployment=\"shop\",kind=\"job\",role=\"report\"}"), metrics);

            run("project", "create", "other");
            assertFalse(run("status", "--project", "other").contains("shop"));

            Files.createFile(files.resolve("mended"));
            run("queue", "get", "mail-poison", "--delete");
            cloud.advance(Duration.ofMinutes(1));
            awaitStatus(status -> !status.contains("Trouble"));
            assertFalse(metrics().contains("lazuli_troubles{"));
        }
    }

    private void awaitStatus(Predicate<String> wanted) {
        Await.until(() -> "the status changes from " + run("status"), Await.PATIENCE, () -> wanted.test(run("status")));
    }

    private String metrics() {
        return cloud.http("node-1", "GET", "/metrics", "").body();
    }

    private String run(String... arguments) {
        Output output = cloud.run(Map.of(), arguments);
        assertEquals(0, output.status(), output.text() + output.error());
        return output.text();
    }

    private Path jar() throws IOException {
        return RoleJar.write(
                files.resolve("shop.jar"), SERVICE.formatted(Mail.class.getName(), files.resolve("mended")), Mail.class);
    }
}
