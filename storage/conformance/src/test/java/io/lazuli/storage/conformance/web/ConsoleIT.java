package io.lazuli.storage.conformance.web;

import io.lazuli.database.engine.NeedsPostgres;
import io.lazuli.storage.conformance.cloud.LazuliCloud;
import io.lazuli.testing.Cloud;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/**
 * The console in a real browser. All its tests share one browser and one cloud with an admin token, since both take long to
 * start. The cloud has three nodes, or as many as {@code -Dlazuli.console.nodes} says.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class ConsoleIT {

    @AutoClose
    private static Chromium chromium;
    @AutoClose
    private static Cloud cloud;

    @BeforeAll
    static void start() {
        chromium = Chromium.launch();
        cloud = LazuliCloud.startWithToken(Integer.getInteger("lazuli.console.nodes", 3), ConsoleTests.TOKEN, "");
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
    @NeedsPostgres
    class Databases extends DatabaseTests {}

    @Nested
    @NeedsPostgres
    class Reports extends ReportTests {}

    @Nested
    class Results extends ResultTests {}

    @Nested
    class Billing extends BillingTests {}

    @Nested
    class Blobs extends BlobTests {}

    @Nested
    class Watching extends WatchingTests {}

    @Nested
    class Teams extends TeamTests {}

    @Nested
    class ConsoleSignIn extends ConsoleSignInTests {}

    @Nested
    class Identities extends IdentityTests {}

    /** Last, because it kills a node. */
    @Nested
    @Order(Integer.MAX_VALUE)
    class LostNode extends LostNodeTests {}
}
