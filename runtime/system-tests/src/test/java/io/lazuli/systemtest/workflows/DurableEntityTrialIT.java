package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.support.FaultKind;
import io.lazuli.systemtest.support.NodePackages;
import io.lazuli.systemtest.support.TrialSite;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testing.process.MachineCloud;
import io.lazuli.testing.process.NodeNetwork;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Transfers between locked durable entities on three node processes, while nodes and workers get SIGKILL. The workers, the load
 * and the checks are in {@code js/workflows/bank}, on Microsoft's SDK. Times are printed, not asserted.
 */
@Needs(Prerequisite.NODE_JS)
@Tag(Area.WORKFLOWS)
class DurableEntityTrialIT {

    private static final Path SCRIPTS = Path.of("js/workflows");
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final List<FaultKind> FAULTS =
            List.of(FaultKind.KILL_LEADER, FaultKind.KILL_IDLE, FaultKind.KILL_LEADER, FaultKind.KILL_OLDEST, FaultKind.PAUSE);
    private static final int FAULT_COUNT = Integer.getInteger("lazuli.fault.count", LongForm.choose(2, 15));
    private static final int TRANSFERS_PER_SECOND = Integer.getInteger("lazuli.fault.transfersPerSecond", LongForm.choose(2, 5));
    private static final int MAX_TRANSFERS_BETWEEN_FAULTS = LongForm.choose(10, 100);
    /** One group, so that its leader has the hub. */
    private static final String NODE_OPTIONS = "-XX:TieredStopAtLevel=1 -Dlazuli.store.max-groups=1";
    /** The lines by which the client reports its progress. */
    private static final String TRANSFER = "transfer";
    private static final String AUDIT = "audit";
    private static final String TERMINATION = "termination";

    private final Random random = new Random(TestSeed.get());
    private final long beganNanos = System.nanoTime();
    @TempDir
    private Path directory;
    private TrialSite.OnMachines site;
    private BankWorkers workers;
    private Process client;

    @Test
    void theSumNeverChangesAndEachTransferAndSignalCountsOnce() throws Exception {
        NodePackages.installed(SCRIPTS, "@microsoft/durabletask-js");
        try (MachineCloud cloud = new MachineCloud(LazuliCloud.launcher(),
                Collections.nCopies(NODES.size(), MachineCloud.STORAGE), NodeNetwork.loopback(NODES.size(), 900),
                Optional.empty(), NODE_OPTIONS)) {
            try {
                cloud.form(LongForm.isOn());
                site = new TrialSite.OnMachines(cloud);
                site.awaitWhole();
                site.command("workflow", "hub", "create", "bank", "--account", MachineCloud.ACCOUNT);
                runTrial();
            } catch (Exception | AssertionError e) {
                cloud.keepLogs();
                throw e;
            }
        }
    }

    private void runTrial() throws IOException, InterruptedException {
        workers = new BankWorkers(NODES, node -> program(node, "bank/worker.mjs"), random.nextLong());
        client = program(NODES.getFirst(), "bank/client.mjs", Long.toString(random.nextLong()),
                Integer.toString(TRANSFERS_PER_SECOND)).start();
        try {
            print("the load begins, with " + TRANSFERS_PER_SECOND + " transfers a second");
            for (int fault = 0; fault < FAULT_COUNT; fault++) {
                awaitMore(TERMINATION, 1);
                awaitMore(TRANSFER, 1 + random.nextInt(MAX_TRANSFERS_BETWEEN_FAULTS));
                suffer(FAULTS.get(fault % FAULTS.size()));
            }
            client.getOutputStream().close();
            await("the client has checked the books", () -> !client.isAlive());
            assertEquals(0, client.exitValue(), this::report);
            print(FAULT_COUNT + " faults of nodes and " + workers.kills() + " kills of workers\n" + report());
        } finally {
            client.destroyForcibly();
            workers.close();
        }
    }

    private void suffer(FaultKind fault) throws IOException, InterruptedException {
        String victim = fault.victim(site.cloud().status());
        print(fault.option() + " of " + victim + " after " + count(TRANSFER) + " transfers");
        workers.kill(NODES.get(random.nextInt(NODES.size())));
        site.inflict(fault, victim, () -> {
            // The first may have ended before the fault.
            awaitMore(AUDIT, 2);
            print("two more audits have found the sum");
        });
        awaitUnderLoad("the cloud is whole", site::heal);
    }

    private void awaitMore(String progress, int more) {
        long wanted = count(progress) + more;
        awaitUnderLoad(progress + " " + wanted + " is done", () -> count(progress) >= wanted);
    }

    private void awaitUnderLoad(String what, BooleanSupplier condition) {
        await(what, () -> {
            assertTrue(client.isAlive(), this::report);
            return condition.getAsBoolean();
        });
    }

    /** Replaces the workers that die meanwhile. */
    private void await(String what, BooleanSupplier condition) {
        Await.until(() -> what + "\n" + report(), Await.PATIENCE, () -> {
            workers.startMissing();
            return condition.getAsBoolean();
        });
    }

    /** The program prefers this node, and turns to the others when it is gone. */
    private ProcessBuilder program(String node, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("node").directory(SCRIPTS.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("output").toFile()));
        builder.command().addAll(List.of(arguments));
        builder.environment().put("WORKFLOW_TOKEN", site.workflowToken());
        builder.environment().put("WORKFLOW_ENDPOINT", Stream.concat(Stream.of(node), NODES.stream()).distinct()
                .map(site::workflowEndpoint).collect(Collectors.joining(",")));
        return builder;
    }

    private long count(String progress) {
        return output().filter(progress::equals).count();
    }

    private String report() {
        return output().filter(line -> !List.of(TRANSFER, AUDIT, TERMINATION).contains(line)).collect(Collectors.joining("\n"));
    }

    private Stream<String> output() {
        return assertDoesNotThrow(() -> Files.readString(directory.resolve("output"))).lines();
    }

    private void print(String line) {
        System.out.printf(Locale.ROOT, "%6.1f s  %s%n", (System.nanoTime() - beganNanos) / 1e9, line);
    }
}
