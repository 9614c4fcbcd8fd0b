package io.lazuli.systemtest.blobs;

import io.lazuli.systemtest.blobs.BlobRoles.Noting;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A role follows hundreds of containers on three nodes, while each node dies and the role is updated and scaled. */
@Tag("long")
@Tag(Area.STORAGE)
class BlobTriggerIT {

    private static final int CONTAINERS = Integer.getInteger("lazuli.trigger.containers", 300);

    private final List<String> wanted = new ArrayList<>();

    @Test
    void noUploadIsMissed(@TempDir Path files) throws IOException {
        try (TestCloud cloud = TestCloud.start(3, "lazuli.store.max-groups = 2")) {
            TriggerCloud.through(cloud, "node-1").deploy(files, "sites", Noting.class,
                    "blobs = \"site-*\", isolation = node, instances = 3, visibility-timeout = 5 s, max-attempts = 100");
            // The controller runs on the oldest node, so the reader dies each time.
            for (String victim : cloud.nodeIds()) {
                TriggerCloud user = TriggerCloud.through(cloud, victim.equals("node-3") ? "node-1" : "node-3");
                upload(user, "before-" + victim, CONTAINERS);
                cloud.kill(victim);
                upload(user, "without-" + victim, CONTAINERS / 10);
                cloud.awaitWhole();
            }
            TriggerCloud user = TriggerCloud.through(cloud, "node-1");
            upload(user, "before-the-update", CONTAINERS / 10);
            cloud.command("set", "sites", "--key", "work.concurrency=4", "--min-ready", "0");
            upload(user, "before-scaling", CONTAINERS / 10);
            cloud.command("scale", "sites", "work=1");
            user.awaitSeen("sites", wanted);
            user.awaitStatus("sites", status -> status.path("containers").asInt() == CONTAINERS && !status.has("problem"));
        }
    }

    private void upload(TriggerCloud user, String name, int containers) {
        for (int i = 0; i < containers; i++) {
            user.upload("site-" + i, name);
            wanted.add("written site-" + i + "/" + name);
        }
    }
}
