package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.systemtest.support.FaultKind;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.systemtest.support.TrialSite;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testing.process.MachineCloud;
import io.lazuli.testing.process.NodeNetwork;
import io.lazuli.testing.process.SystemCommands;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Workflows on three nodes, while nodes and workers die and stand still. The short form has its nodes in this JVM. The long form
 * has processes in production mode, and a thousand workflows for workers of the protocol and as many for a role. Times are
 * printed, not asserted.
 */
@Tag(Area.PROMISES)
class WorkflowTrialIT {

    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final String HUB = "trial";
    private static final String ROLE_HUB = "deployment-trial";
    private static final String SERVICE = """
            name = trial
            roles.order { kind = workflow, class = "%s", instances = 3, isolation = %s }
            """.formatted(AppendingRole.class.getName(), LongForm.choose("node", "service"));
    private static final List<FaultKind> FAULTS = LongForm.choose(List.of(FaultKind.KILL_LEADER),
            List.of(FaultKind.KILL_LEADER, FaultKind.PAUSE, FaultKind.KILL_OLDEST, FaultKind.PAUSE, FaultKind.KILL_LEADER));
    private static final int WORKFLOWS = Integer.getInteger("lazuli.fault.workflows", LongForm.choose(20, 1_000));
    /** One group, so that its leader has the hub. On few cores the better compiler of so many JVMs takes minutes. */
    private static final String ONE_GROUP = "lazuli.store.max-groups=1";
    private static final String NODE_OPTIONS =
            "-XX:TieredStopAtLevel=1 -Dlazuli.host.role-host.jvm-options.0=-XX:TieredStopAtLevel=1 -D" + ONE_GROUP;

    private final Random random = new Random(TestSeed.get());
    private final long beganNanos = System.nanoTime();
    private final List<String> ids = new ArrayList<>();
    @AutoClose
    private TrialSite cloud;

    @Test
    void allWorkflowsFinishRightAndNoRecordedStepIsHandedOutAgain(@TempDir Path files) throws Exception {
        cloud = start();
        cloud.command("deploy", TestPackage.of(SERVICE, AppendingRole.class).write(files.resolve("trial.jar")));
        try (RawHub hub = cloud.hub("node-2", HUB)) {
            hub.call("CreateTaskHub", Nothing.newBuilder());
        }
        try (WorkflowCrew crew = new WorkflowCrew(NODES, node -> cloud.hub(node, HUB))) {
            for (FaultKind fault : FAULTS) {
                suffer(fault, crew);
            }
            try (RawHub hub = cloud.hub("node-3", HUB); RawHub ofRole = cloud.hub("node-3", ROLE_HUB)) {
                ids.forEach(id -> assertEquals('"' + AppendingRole.RESULT + '"', ofRole.finished(id).getOutput().getValue(), id));
                ids.forEach(id -> assertEquals(WorkflowCrew.RESULT, hub.finished(id).getOutput().getValue(), id));
            }
            print(ids.size() + " workflows of each kind have finished right: " + crew.verify());
        }
    }

    private static TrialSite start() throws IOException {
        if (!LongForm.isOn()) {
            return new TrialSite.InThisJvm(TestCloud.start(NODES.size(), ONE_GROUP));
        }
        MachineCloud machines = new MachineCloud(LazuliCloud.launcher(), Collections.nCopies(NODES.size(), MachineCloud.STORAGE),
                NodeNetwork.loopback(NODES.size(), 900), Optional.empty(), NODE_OPTIONS);
        machines.keepLogs();
        machines.form(true);
        TrialSite site = new TrialSite.OnMachines(machines);
        site.awaitWhole();
        return site;
    }

    /** One worker stands still through the fault. Another dies with the node, and again while the others take over. */
    private void suffer(FaultKind fault, WorkflowCrew crew) throws IOException, InterruptedException {
        String victim = fault.victim(cloud.admin().get("/status"));
        List<String> others = new ArrayList<>(NODES);
        others.remove(victim);
        Collections.shuffle(others, random);
        startWorkflows(others.getFirst(), WORKFLOWS / FAULTS.size());
        awaitSteps(crew, 1 + random.nextInt(WORKFLOWS / FAULTS.size()));
        CompletableFuture<Void> stall = crew.stall(others.getFirst());
        crew.kill(others.getLast());
        List<ProcessHandle> hosts = LongForm.isOn() ? roleHostsOn(others) : List.of();
        if (!hosts.isEmpty()) {
            SystemCommands.signal("STOP", hosts.getFirst().pid());
            hosts.stream().skip(1).forEach(ProcessHandle::destroyForcibly);
        }
        print(fault.option() + " of " + victim + " after " + crew.steps() + " steps");
        cloud.inflict(fault, victim, () -> {
            // These are acknowledged by the hub's next writer.
            startWorkflows(others.getFirst(), 1);
            crew.kill(others.getLast());
            stall.complete(null);
            awaitSteps(crew, 1);
            print("steps run again");
        });
        if (!hosts.isEmpty() && hosts.getFirst().isAlive()) {
            SystemCommands.signal("CONT", hosts.getFirst().pid());
        }
        cloud.awaitWhole();
    }

    private List<ProcessHandle> roleHostsOn(List<String> nodes) {
        return cloud.admin().get("/instances").findParents("role").stream()
                .filter(instance -> nodes.contains(instance.path("node").asText()) && instance.path("pid").asLong() > 0)
                .flatMap(instance -> ProcessHandle.of(instance.path("pid").asLong()).stream()).distinct().toList();
    }

    private void startWorkflows(String node, int count) {
        List<String> more = IntStream.range(ids.size(), ids.size() + count).mapToObj(number -> "order-" + number).toList();
        ids.addAll(more);
        try (RawHub hub = cloud.hub(node, HUB); RawHub ofRole = cloud.hub(node, ROLE_HUB)) {
            more.stream().flatMap(id -> Stream.of(hub, ofRole).map(one -> CompletableFuture.runAsync(
                    () -> Await.until(id + " has started", () -> start(one, id)), Thread::startVirtualThread)))
                    .toList().forEach(CompletableFuture::join);
        }
    }

    private boolean start(RawHub hub, String id) {
        try {
            hub.start(id, WorkflowCrew.FLOW);
            return true;
        } catch (StatusRuntimeException e) {
            print("the start of " + id + " has failed: " + e.getMessage());
            return e.getStatus().getCode() == Status.Code.ALREADY_EXISTS;
        }
    }

    private static void awaitSteps(WorkflowCrew crew, int more) {
        int wanted = crew.steps() + more;
        Await.until(wanted + " steps are done", () -> crew.steps() >= wanted);
    }

    private void print(String line) {
        System.out.printf(Locale.ROOT, "%6.1f s  %s%n", (System.nanoTime() - beganNanos) / 1e9, line);
    }
}
