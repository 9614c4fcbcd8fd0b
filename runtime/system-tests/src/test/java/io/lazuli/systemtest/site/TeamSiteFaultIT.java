package io.lazuli.systemtest.site;

import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The team site on three nodes, of which one is killed. */
@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.CHROMIUM, Prerequisite.POSTGRESQL})
@Tag(Area.OFFICE)
@ExtendWith(Fixtures.class)
class TeamSiteFaultIT {

    @BeforeAll
    static void start(DeployedSite site, @TempDir Path certificates) throws IOException {
        site.open(3, certificates);
    }

    @Nested
    class FaultyDay extends FaultyDayTests {}
}
