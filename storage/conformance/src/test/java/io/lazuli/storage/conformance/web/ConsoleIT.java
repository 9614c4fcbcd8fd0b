package io.lazuli.storage.conformance.web;

import io.lazuli.storage.conformance.cloud.LazuliCloud;
import io.lazuli.testing.Cloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;

/**
 * The console in a real browser. Its tests share one browser and one cloud with an admin token, since both take long to start.
 * The cloud has one node, and three in the long form or as many as {@code -Dlazuli.console.nodes} says. The last tests are about
 * several nodes, and get three.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Needs(Prerequisite.CHROMIUM)
@Tag(Area.CONSOLE)
class ConsoleIT {

    @AutoClose
    private static Chromium chromium;
    @AutoClose
    private static Cloud cloud;

    @BeforeAll
    static void start() {
        chromium = Chromium.launch();
        useCloudOf(LongForm.choose(1, 3));
    }

    private static void useCloudOf(int usualNodes) {
        int nodes = Integer.getInteger("lazuli.console.nodes", usualNodes);
        if (cloud != null) {
            if (cloud.nodeIds().size() == nodes) {
                return;
            }
            cloud.close();
        }
        cloud = LazuliCloud.startWithToken(nodes, ConsoleTests.TOKEN, "");
        ConsoleTests.use(chromium, cloud);
    }

    @Nested
    class Shell extends ShellTests {}

    @Nested
    class Tables extends TableTests {}

    @Nested
    class Queues extends QueueTests {}

    @Nested
    class Deployments extends DeploymentTests {}

    @Nested
    class BlobSources extends BlobSourceTests {}

    @Nested
    class Entities extends EntityTests {}

    @Nested
    class Workflows extends WorkflowTests {}

    @Nested
    @Needs(Prerequisite.POSTGRESQL)
    class Databases extends DatabaseTests {}

    @Nested
    @Needs(Prerequisite.POSTGRESQL)
    class Reports extends ReportTests {}

    @Nested
    class Results extends ResultTests {}

    @Nested
    class Billing extends BillingTests {}

    @Nested
    class Blobs extends BlobTests {}

    @Nested
    @Tag(Area.PROMISES)
    class Teams extends TeamTests {}

    @Nested
    class ConsoleSignIn extends ConsoleSignInTests {}

    @Nested
    class Identities extends IdentityTests {}

    @Nested
    @Order(Integer.MAX_VALUE - 1)
    class Watching extends WatchingTests {

        @BeforeAll
        static void useThreeNodes() {
            useCloudOf(3);
        }
    }

    /** Last, because it kills a node. */
    @Nested
    @Order(Integer.MAX_VALUE)
    class LostNode extends LostNodeTests {

        @BeforeAll
        static void useThreeNodes() {
            useCloudOf(3);
        }
    }
}
