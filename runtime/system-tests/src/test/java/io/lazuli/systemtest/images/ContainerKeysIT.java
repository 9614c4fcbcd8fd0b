package io.lazuli.systemtest.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Embedded secrets, a tmpfs, the time zone, nested mounts and first contents, on a node that is not root. */
@Tag(Area.COMPOSE)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL, Prerequisite.UIDMAP,
        Prerequisite.BUSYBOX, Prerequisite.RUNC, Prerequisite.BUBBLEWRAP})
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ContainerKeysIT {

    /** The job starts first, so it fills the shared volume with the folder that the web role names. */
    private static final String ROLES = """
            before-update = [early]
            roles.early {
              kind = job, image = "./box.tar", command = [touch, /common/early]
              volumes.common { path = /common, shared = true }
            }
            roles.web {
              kind = web, image = "./box.tar", port = 8080, embed-secrets = true, node-time-zone = true
              command = [sh, -c, "echo \\"$0\\" >/scratch/word; cat /app/db.conf; exec httpd -f -p 8080 -h /scratch", "$(URL)"]
              health-check.command = [grep, -q, "$(secret:PASSWORD)", /data/etc/db.conf]
              settings.URL = "db://app:$(secret:PASSWORD)@db"
              tmpfs { "/scratch" = "size=1048576" }
              files { "/app" = app, "/app/db.conf" = app/db.conf, "/data/etc/db.conf" = app/db.conf }
              volumes { data.path = /data, modules.path = /app/modules, common { path = /shared, shared = true } }
            }
            """;
    private static final String FIRST_CONTENTS = "roles.web.files { \"/data\" = seed, \"/shared\" = seed }";
    private static final String REPORT = "echo $URL $(cat /app/db.conf /data/etc/db.conf /app/modules/lib) $(date +%z)"
            + " $(cat /etc/timezone) $(stat -fc %T /scratch) $(touch /data/etc/new /shared/first && ls /data /shared)";

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws IOException {
        machine = new SealedMachine("lazuli-container-keys", "");
        Files.writeString(machine.home().resolve("ids"), "65534:200000:65536\n");
        machine.runAsRoot("sh", "-c", "mount --bind ids /etc/subuid && mount --bind ids /etc/subgid");
        machine.run("env", "TZ=Asia/Tokyo", "lazuli", "up", "--timeout", "300");
    }

    @Test
    void instancesRunsAndShellsGetAllKeysAndTheSecretReachesNoDisk() throws IOException {
        Path shop = machine.folder("shop");
        TestImage.busybox("sh", "touch", "grep", "cat", "httpd", "date", "stat", "ls", "rm").user("1000")
                .layer(new TestTar().file("app/modules/lib", "of-image\n")).writeArchive(shop.resolve("box.tar"));
        Files.writeString(Files.createDirectory(shop.resolve("app")).resolve("db.conf"), "password=$(secret:PASSWORD)\n");
        Files.writeString(Files.createDirectories(shop.resolve("seed/empty")).resolveSibling("first"), "first");
        Files.writeString(shop.resolve("service.conf"), ROLES + FIRST_CONTENTS);
        String first = setSecret();
        machine.lazuli("deploy apps/shop --name shop --secret web.PASSWORD=word");
        machine.run("lazuli", "jobs", "add", "shop", "report", "--", "sh", "-c", REPORT);

        assertEverywhere(first, "/data: empty etc first /shared: early empty first");

        machine.lazuli("exec shop/web/0 -- rm /data/first");
        Files.writeString(shop.resolve("service.conf"), ROLES);
        machine.lazuli("deploy apps/shop --name shop");
        String second = setSecret();

        assertEverywhere(second, "/data: empty etc /shared: early empty first");
        String log = machine.lazuli("logs shop");
        assertTrue(log.contains("password=[hidden]"), log);
        assertFalse(machine.runAsRoot("ps", "-eww", "-o", "args").contains(second));
        assertEquals("", machine.runAsRoot("sh", "-c", "grep -rlFD skip -e $0 -e $1 cloud || [ $? = 1 ]", first, second));
    }

    private static String setSecret() throws IOException {
        String value = UUID.randomUUID().toString();
        Files.writeString(machine.home().resolve("word"), value);
        machine.lazuli("secret set word --file word");
        return value;
    }

    /** The output of a run comes from its log, which masks the secret. */
    private static void assertEverywhere(String secret, String listing) {
        String report = "db://app:%1$s@db password=%1$s password=%1$s of-image +0900 Asia/Tokyo tmpfs %2$s";
        assertEquals("db://app:" + secret + "@db",
                machine.run("curl", "-sS", "-H", "Host: shop.localhost", SealedMachine.GATEWAY + "word"));
        assertEquals(report.formatted(secret, listing), machine.run("lazuli", "exec", "shop/web/0", "--", "sh", "-c", REPORT));
        assertEquals(report.formatted("[hidden]", listing), machine.run("lazuli", "run", "shop/web", "--", "sh", "-c", REPORT));
        assertEquals(report.formatted("[hidden]", listing), machine.lazuli("run shop/report"));
    }
}
