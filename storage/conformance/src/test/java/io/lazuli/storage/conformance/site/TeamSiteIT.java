package io.lazuli.storage.conformance.site;

import io.lazuli.storage.conformance.cloud.Clouds;
import io.lazuli.storage.conformance.web.Chromium;
import io.lazuli.testing.Cloud;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestClassOrder;

/** The team site on a cloud of three nodes, in a real browser. All its tests share one deployment, which is slow to start. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class TeamSiteIT {

    @AutoClose
    private static Chromium chromium;
    @AutoClose
    private static Cloud cloud;

    @BeforeAll
    static void deploy() {
        chromium = Chromium.launch();
        cloud = Clouds.start(3);
        OfficeTests.use(new Office(cloud, chromium, "team-site", "office"));
    }

    @Nested
    class Sites extends SiteTests {}

    @Nested
    class Lists extends ListTests {}

    @Nested
    class Sheets extends SheetTests {}

    @Nested
    class Rules extends RuleTests {}

    @Nested
    class Customers extends CustomerTests {}

    @Nested
    class Documents extends DocumentTests {}

    @Nested
    class Shares extends ShareTests {}
}
