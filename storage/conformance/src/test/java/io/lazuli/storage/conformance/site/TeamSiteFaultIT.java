package io.lazuli.storage.conformance.site;

import io.lazuli.storage.conformance.web.Chromium;
import io.lazuli.testing.Cloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The team site on three nodes, of which one is killed. */
@ResourceLock(DeployedSite.LOCK)
@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.CHROMIUM, Prerequisite.POSTGRESQL})
@Tag(Area.OFFICE)
class TeamSiteFaultIT {

    @AutoClose
    private static Chromium chromium;
    @AutoClose
    private static Cloud cloud;
    @AutoClose
    private static MailServer mailServer;

    @BeforeAll
    static void start(@TempDir Path certificates) throws IOException {
        chromium = Chromium.launch();
        mailServer = new MailServer();
        cloud = Office.startCloud(3, certificates);
        DeployedSite.open(cloud, chromium, mailServer);
    }

    @Nested
    class FaultyDay extends FaultyDayTests {}
}
