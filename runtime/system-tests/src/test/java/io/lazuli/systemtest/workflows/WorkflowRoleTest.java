package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status.Code;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.storage.workflow.proto.State;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Roles of the kind workflow, in a cloud that requires tokens and TLS. The test reaches the hub of a deployment with what the
 * deployment's program has found in its environment.
 */
@Tag(Area.WORKFLOWS)
class WorkflowRoleTest {

    private static final String IN_NODE = "isolation = node";
    private static final Pattern CONNECTION =
            Pattern.compile("Endpoint=(http://[0-9.:]+);TaskHub=([a-z-]+\\.[a-z0-9]+\\.[0-9a-f]{64});Authentication=None");

    @TempDir
    static Path ca;
    @TempDir
    static Path files;

    @AutoClose
    private static TestCloud cloud;
    /** Of the deployment {@code shop}, which the tests share. */
    @AutoClose
    private static RawHub shop;

    @BeforeAll
    static void start() throws IOException {
        cloud = SecureClouds.start(ca, "");
        deploy("shop", program("shop"), workflow("order", FlowRoles.Order.class, IN_NODE),
                workflow("twice", FlowRoles.Twice.class, IN_NODE), workflow("unlinking", FlowRoles.Unlinking.class, IN_NODE),
                workflow("gated", FlowRoles.Gated.class, ""), workflow("bulky", FlowRoles.Bulky.class, ""),
                workflow("hasty", FlowRoles.Gated.class, IN_NODE + ", stop-timeout = 1 s, concurrency = 1"),
                workflow("shipping", FlowRoles.Shipping.class, IN_NODE), workflow("via", FlowRoles.Forwarding.class, IN_NODE),
                workflow("wide", FlowRoles.Excessive.class, IN_NODE),
                role("caller", "worker", FlowRoles.Caller.class, IN_NODE));
        shop = hubOf("shop");
    }

    @Test
    void anotherRoleStartsSignalsCancelsAndAwaitsAWorkflowWhoseStepsRunInParallel() {
        assertEquals(List.of("NOT_FOUND: there is no workflow 'größe/1'", "false", "true", "false", "TIMED_OUT",
                "72 yes ✓ attempt 2", "waits", "CANCELED",
                "REFUSED: the deployment has no role 'ordre' of kind workflow; "
                        + "it has bulky, gated, hasty, order, shipping, twice, unlinking, via, wide"),
                lines("calls", 1));
    }

    @Test
    void changedCodeHoldsAWorkflowAndNamesTheStepAndARollbackHealsIt() throws IOException {
        deploy("pay", program("pay"), workflow("pay", FlowRoles.Pay.class, IN_NODE));
        try (RawHub hub = hubOf("pay")) {
            hub.start("old", "pay");
            lines("old.charged", 1);
            deploy("pay", program("pay"), workflow("pay", FlowRoles.Refund.class, IN_NODE));
            hub.signal("old", "approved", "\"yes\"");
            hub.start("new", "pay");
            hub.signal("new", "approved", "\"yes\"");

            assertEquals("\"refunded yes\"", hub.finished("new").getOutput().getValue());
            Await.until("the hold names both steps", () -> cloud.command("logs", "pay").text().lines()
                    .anyMatch(line -> line.contains("workflow old is held") && line.contains("charge")
                    && line.contains("refund")));
            assertEquals(Status.RUNNING, hub.get("old").getState().getStatus());
            Await.until("show tells why", () -> cloud.command("workflow", "show", "old", "--deployment", "pay").text()
                    .matches("(?s).*Held.*code that matches its history: [^\n]*'refund'.*"));

            cloud.command("rollback", "pay", "--min-ready", "0");

            assertEquals("\"charged yes\"", hub.finished("old").getOutput().getValue());
            assertEquals(List.of("once"), lines("old.charged", 1));
        }
    }

    @Test
    void anUpdateThatRemovesASentSignalHoldsTheWorkflow() throws IOException {
        deploy("sends", program("sends"), workflow("flow", FlowRoles.Sending.class, IN_NODE));
        try (RawHub hub = hubOf("sends")) {
            hub.start("order", "flow");
            Await.until("it waits", () -> hub.get("order").getState().getStatus() == Status.RUNNING);
            deploy("sends", program("sends"), workflow("flow", FlowRoles.SendingLess.class, IN_NODE));
            hub.signal("order", "approved", "\"yes\"");

            Await.until("show tells why", () -> cloud.command("workflow", "show", "order", "--deployment", "sends").text()
                    .matches("(?s).*Held.*the sent signal 'placed'.*"));
        }
    }

    @Test
    void aRewindRunsOnlyTheFailedStepOfTheChildAgainWithItsIdsAndItsKey() throws IOException {
        cloud.command("workflow", "start", "via", "false", "--id", "parcel", "--deployment", "shop");
        assertEquals(Status.FAILED, shop.finished("parcel").getStatus());
        Files.writeString(files.resolve("parcel-child.stock"), "shipped");

        shop.rewind("parcel");

        assertEquals("\"shipped\"", shop.finished("parcel").getOutput().getValue());
        assertEquals(List.of("charge"), lines("parcel-child.steps", 1));
        assertEquals(1, Set.copyOf(lines("parcel-child.shipped", 2)).size());
    }

    @Test
    void aRefundedOrderIsNotRewoundAndNeitherIsItsParent() {
        Map.of("shipping", "the workflow 'shipping' ", "via", "its child 'via-child' ").forEach((role, subject) -> {
            cloud.command("workflow", "start", role, "true", "--id", role, "--deployment", "shop");
            assertEquals(Status.FAILED, shop.finished(role).getStatus());

            String refusal = RawHub.refusal(() -> shop.rewind(role)).getDescription();

            assertTrue(refusal.startsWith(subject + "has begun to compensate"), refusal);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"children", "history"})
    void aLimitEndsAWorkflowAfterItsCompensations(String limit) {
        shop.start(limit, "wide");

        assertEquals("LimitExceeded", shop.finished(limit).getFailure().getType());
        assertEquals(List.of("refund"), lines(limit + ".steps", 1));
    }

    @Test
    void aCachedRunCountsItsHistoryAsAReplayDoes() {
        shop.start("long", "wide");

        assertEquals(Integer.toString(2 + 3 * FlowRoles.Excessive.STEPS), shop.finished("long").getOutput().getValue());
    }

    @Test
    void theCommandLineCancelsTheWorkflowsOfRolesAndNoOthers() {
        cloud.command("workflow", "start", "order", "1", "--id", "unwanted", "--deployment", "shop");
        cloud.command("workflow", "start", "program", "--id", "foreign", "--deployment", "shop");

        cloud.command("workflow", "cancel", "unwanted", "--reason", "too late", "--deployment", "shop");

        assertEquals(Status.CANCELED, shop.finished("unwanted").getStatus());
        assertTrue(cloud.run("workflow", "cancel", "foreign", "--deployment", "shop").error().contains("so terminate it"));
    }

    @Test
    void aStepOfAKilledRoleHostRunsAgain() throws IOException {
        shop.start("killed", "gated");
        long roleHost = Long.parseLong(lines("killed.began", 1).getFirst());
        assertNotEquals(ProcessHandle.current().pid(), roleHost);
        ProcessHandle.of(roleHost).orElseThrow().destroyForcibly();

        lines("killed.began", 2);

        assertPasses("killed", 2);
    }

    @Test
    void aStopLetsARunningStepFinish() throws IOException {
        shop.start("drained", "gated");
        lines("drained.began", 1);
        cloud.command("restart", "shop/gated/0");
        Await.until("the instance stops", () -> cloud.command("ps", "shop").text().contains("Stopping"));

        assertPasses("drained", 1);
    }

    @Test
    void aStepThatOutlastsTheStopTimeoutIsInterruptedAndRunsAgainWithoutUsingUpItsAttempt() throws IOException {
        shop.start("slow", "hasty");
        lines("slow.began", 1);
        cloud.command("restart", "shop/hasty/0");

        lines("slow.interrupted", 1);

        assertPasses("slow", 2);
    }

    @Test
    void aTerminateInterruptsAStepAndFreesItsPlace() throws IOException {
        shop.start("ended", "hasty");
        lines("ended.began", 1);
        shop.start("next", "hasty");
        Await.until("the next step is scheduled", () -> shop.get("next").getState().getStatus() == Status.RUNNING);
        assertFalse(Files.exists(files.resolve("next.began")));

        shop.terminate("ended");

        lines("ended.interrupted", 1);
        assertPasses("next", 1);
    }

    @Test
    void aRunWhoseLinkBreaksConnectsAgain() {
        shop.start("unlinked", "unlinking");

        assertEquals("\"the same run\"", shop.finished("unlinked").getOutput().getValue());
    }

    @Test
    void aHistoryMayExceedTheLinksFramesAndAnAnswerThatDoesFailsItsWorkflow() {
        shop.start("greedy", "bulky");
        shop.start("large", "bulky");

        State greedy = shop.finished("greedy");
        assertEquals(Status.FAILED, greedy.getStatus());
        assertTrue(greedy.getFailure().getMessage().contains("one episode schedules"), greedy.toString());
        assertEquals(Integer.toString(FlowRoles.Bulky.STEPS * FlowRoles.Bulky.CHARS),
                shop.finished("large").getOutput().getValue());
    }

    @Test
    void aProgramsWorkerWithoutFiltersGetsNoWorkOfARoleThatHasNoInstance() throws IOException {
        deploy("mixed", program("mixed"), workflow("twice", FlowRoles.Twice.class, IN_NODE + ", instances = 0"));
        try (RawHub hub = hubOf("mixed")) {
            hub.start("of role", "twice");
            try (RawHub.Worker worker = hub.work()) {
                for (String id : List.of("first", "second")) {
                    hub.start(id, "by-sdk");
                    assertEquals(id, worker.next().getEpisode().getId());
                }
            }
        }
    }

    @Test
    void aProgramsTokenReachesNoOtherHubAndManagesNone() {
        List<String> environment = lines("shop.env", 2);
        assertEquals(Code.PERMISSION_DENIED, RawHub.refusal(() -> shop.call("DeleteTaskHub", Nothing.newBuilder())).getCode());
        try (RawHub other =
                new RawHub(Channels.plain(connection(environment).group(1)), "deployment-pay", environment.get(1))) {
            assertEquals(Code.PERMISSION_DENIED, RawHub.refusal(() -> other.get("old")).getCode());
        }
        assertFalse(cloud.command("logs", "shop").text().contains(environment.get(1)));
    }

    @Test
    void aRemovalKeepsOrDeletesTheHubAndFindsNoneIfNoWorkflowWasUsed() throws IOException {
        deploy("kept", program("kept"));
        try (RawHub hub = hubOf("kept")) {
            hub.start("one", "by-sdk");
            assertTrue(cloud.command("rm", "kept", "--keep-state").text().contains("workflows stored is kept"));
            deploy("kept", program("kept"));
            assertTrue(hub.get("one").getExists());
            assertTrue(cloud.command("rm", "kept").text().contains("workflows stored is deleted"));

            deploy("kept", program("kept"));
            assertEquals("Removed kept.", cloud.command("rm", "kept", "--keep-state").text().strip());
            assertFalse(hub.get("one").getExists());
        }
    }

    @Test
    void aClassThatIsNoWorkflowIsRefused() throws IOException {
        Output refused = cloud.run("deploy", jar(workflow("wrong", FlowRoles.Caller.class, "")), "--name", "wrong");

        assertTrue(refused.error().contains("does not implement io.lazuli.role.WorkflowRole"), refused.error());
    }

    private static void assertPasses(String id, int runs) throws IOException {
        Files.createFile(files.resolve(id + ".go"));
        assertEquals("\"passed\"", shop.finished(id).getOutput().getValue());
        assertEquals(runs, lines(id + ".began", 1).size());
    }

    private static RawHub hubOf(String deployment) {
        List<String> environment = lines(deployment + ".env", 2);
        Matcher connection = connection(environment);
        return new RawHub(Channels.plain(connection.group(1)), connection.group(2), environment.get(1));
    }

    private static Matcher connection(List<String> environment) {
        Matcher parts = CONNECTION.matcher(environment.getFirst());
        assertTrue(parts.matches(), environment.getFirst());
        return parts;
    }

    /** Waits until a role has written so many. */
    private static List<String> lines(String name, int atLeast) {
        Await.until(name + " has " + atLeast + " lines",
                () -> read(name).endsWith("\n") && read(name).lines().count() >= atLeast);
        return read(name).lines().toList();
    }

    private static String read(String name) {
        try {
            return Files.exists(files.resolve(name)) ? Files.readString(files.resolve(name)) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void deploy(String name, String... roles) throws IOException {
        cloud.command("deploy", jar(roles), "--name", name, "--min-ready", "0");
    }

    private static String jar(String... roles) throws IOException {
        return TestPackage.of(String.join("\n", roles), FlowRoles.class).write(Files.createTempFile(files, "roles", ".jar"));
    }

    private static String program(String deployment) {
        return """
                roles.program { kind = worker, command = [sh, "-c", "printenv %s %s >> %s; exec sleep 600"] }
                """.formatted("DURABLE_TASK_SCHEDULER_CONNECTION_STRING", "LAZULI_WORKFLOW_TOKEN",
                files.resolve(deployment + ".env"));
    }

    private static String workflow(String name, Class<?> type, String more) {
        return role(name, "workflow", type, more);
    }

    private static String role(String name, String kind, Class<?> type, String more) {
        return "roles.%s { kind = %s, class = \"%s\", settings.files = \"%s\"\n%s }".formatted(name, kind, type.getName(), files,
                more);
    }
}
