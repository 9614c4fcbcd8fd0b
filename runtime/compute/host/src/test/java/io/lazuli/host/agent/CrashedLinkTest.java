package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.link.Link;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.link.WorkflowMessage;
import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.WorkflowRequest;
import io.lazuli.support.workflow.Task;
import io.lazuli.testsupport.Area;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The link of a workflow role tells whether its role host has ended by itself. */
@Tag(Area.WORKFLOWS)
@Timeout(300)
class CrashedLinkTest extends AgentFixture {

    @TempDir
    static Path shared;
    private static Path jar;
    private static String digest;

    private final Map<Integer, BlockingQueue<Link>> linksByIndex =
            Map.of(0, new LinkedBlockingQueue<>(), 1, new LinkedBlockingQueue<>());

    @BeforeAll
    static void buildRole() throws Exception {
        jar = new RoleJarBuilder().conf("roles {}").source("t.Flow", """
                package t;
                import io.lazuli.role.*;
                public class Flow implements WorkflowRole<Void, Void> {
                    static final Step<Void, Void> EXIT = Step.named("exit").runs((none, step) -> System.exit(0));
                    static final Step<Void, Void> FREEZE = Step.named("freeze").runs((none, step) ->
                            new ProcessBuilder("sh", "-c", "kill -STOP " + ProcessHandle.current().pid()).start().waitFor());
                    public Void run(Void none, Workflow flow) { return null; }
                    public void onStop(RoleContext context) {
                        if (context.setting("on-stop").equals("exit")) System.exit(1);
                        while (true) java.util.concurrent.locks.LockSupport.park();
                    }
                }""").write(shared.resolve("roles.jar"));
        digest = digestOf(jar);
    }

    @Override
    Path jar() {
        return jar;
    }

    @Override
    String digest() {
        return digest;
    }

    @Override
    NodeServices services() {
        return (instance, link) -> {
            CompletableFuture<Reply> served = new CompletableFuture<>();
            return request -> {
                if (request instanceof WorkflowRequest.Serve) {
                    linksByIndex.get(instance.key().index()).add(link);
                } else {
                    served.complete(Reply.DONE);
                }
                return served;
            };
        };
    }

    @Test
    void anExitASignalAndAHangAreCrashesOfAllInstancesButABrokenLinkAndTheEndOfTheNodeAreNot() throws Exception {
        restartWith("role-host.heartbeat-timeout = 3 s");
        assign(1, spec(0, ""), spec(1, ""));
        Link broken = link(0);
        broken.close("the test has closed it");
        assertFalse(crashed(broken));

        Link exiting = link(0);
        Link sibling = link(1);
        run(exiting, "exit");
        assertTrue(crashed(exiting) && crashed(sibling));

        Link signaled = link(0);
        ProcessHandle.of(await("d/flow/0", status -> status.restartCount() == 1 && status.pid() != 0).pid())
                .orElseThrow().destroy();
        assertTrue(crashed(signaled));

        Link frozen = link(0);
        run(frozen, "freeze");
        assertTrue(crashed(frozen));

        Link last = link(0);
        kit.stop(agent);
        assertFalse(crashed(last));
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit", "linger"})
    void aStopThatEndsTheRoleHostIsNoCrashForTheOtherInstanceEither(String onStop) throws InterruptedException {
        assign(1, spec(0, onStop), spec(1, onStop));
        Link staying = link(0);
        Link stopped = link(1);

        assign(1, spec(0, onStop));

        assertFalse(crashed(stopped));
        assertFalse(crashed(staying));
    }

    private static InstanceSpec spec(int index, String onStop) {
        return new InstanceSpec(InstanceKey.parse("d/flow/" + index), 1, digest, RoleKind.WORKFLOW, "t.Flow", Isolation.SERVICE,
                Map.of("on-stop", onStop), 500, 64, RoleOptions.NONE.withOwnHeap().with("maxSteps", 1));
    }

    private Link link(int index) throws InterruptedException {
        return linksByIndex.get(index).take();
    }

    private static void run(Link link, String step) {
        link.ask(new WorkflowRequest.Work(
                new WorkflowMessage.RunStep("token", new Task("w", "e", 0, "flow." + step, null, Map.of())).toBytes()));
    }

    private static boolean crashed(Link link) {
        return link.endedByCrash().toCompletableFuture().join();
    }
}
