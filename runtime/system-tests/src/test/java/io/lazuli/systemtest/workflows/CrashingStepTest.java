package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.Retry;
import io.lazuli.role.Step;
import io.lazuli.role.StepContext;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A step that crashes its role host, and code that throws, in a real cloud. */
@Tag(Area.WORKFLOWS)
class CrashingStepTest {

    /** A restart and an update end the first two runs of both steps. */
    private static final int STOPPED_RUNS = 2;
    /** Two crashes make both suspects, which run alone from then on. */
    private static final int SHARED_RUNS = STOPPED_RUNS + 2;

    @TempDir
    Path files;
    @AutoClose
    private final TestCloud cloud = TestCloud.start(1, "lazuli.host.restart.min-backoff = 10 ms");

    /** The id says what it does. Each run of a step adds a line to a file. */
    public static final class Order implements WorkflowRole<Void, Void> {

        private static final Step<Void, Void> REFUND = Step.named("refund").runs((none, step) -> note(step, ".refunded"));
        private static final Step<Void, Void> SHIP = Step.named("ship").retry(Retry.attempts(2)).runs((none, step) -> {
            long run = note(step, ".began");
            boolean poison = step.workflowId().equals("poison");
            while (run <= SHARED_RUNS && !(poison && mayCrash(directory(step), run))) {
                // It is deaf to interrupts, so a stop has to kill its role host.
                Thread.interrupted();
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
            List<byte[]> hoard = new ArrayList<>();
            while (poison && hoard.size() < Integer.MAX_VALUE) {
                hoard.add(new byte[1 << 20]);
            }
        });

        @Override
        public Void run(Void none, Workflow flow) {
            flow.compensateWith(REFUND, null);
            if (flow.id().equals("buggy")) {
                throw new IllegalStateException("a bug");
            }
            return flow.call(SHIP, null);
        }

        /** A crash before the end of the update would roll that back. */
        private static boolean mayCrash(Path directory, long run) {
            return Files.exists(directory.resolve("updated")) && run > STOPPED_RUNS && lines(directory, "neighbour.began") == run;
        }

        private static Path directory(StepContext step) {
            return Path.of(step.context().setting("files"));
        }

        private static long note(StepContext step, String suffix) throws IOException {
            String name = step.workflowId() + suffix;
            Files.writeString(directory(step).resolve(name), "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return lines(directory(step), name);
        }

        static long lines(Path directory, String name) {
            return directory.resolve(name).toFile().length();
        }
    }

    @Test
    void onlyTheStepThatCrashesAloneFailsAndStopsCountNothingAndABugIsHeldUntilItsCancellation() throws IOException {
        cloud.command("deploy", TestPackage.of("""
                roles.order { kind = workflow, class = "%s", memory = 64 MiB, stop-timeout = 200 ms, settings.files = "%s" }
                """.formatted(Order.class.getName(), files), Order.class).write(files.resolve("shop.jar")),
                "--name", "shop", "--min-ready", "0");
        workflow("start", "order", "--id", "poison");
        workflow("start", "order", "--id", "neighbour");
        awaitRuns(1);
        cloud.command("restart", "shop/order/0");
        awaitRuns(2);
        cloud.command("set", "shop", "--key", "order.hold-on-exception=true", "--min-ready", "0");
        Files.createFile(files.resolve("updated"));

        assertTrue(awaitStatus("poison", "Failed").contains("InstanceCrashed"));
        awaitStatus("neighbour", "Completed");
        assertEquals(List.of(SHARED_RUNS + 3L, SHARED_RUNS + 1L, 1L, 0L),
                Stream.of("poison.began", "neighbour.began", "poison.refunded", "neighbour.refunded")
                        .map(name -> Order.lines(files, name)).toList());

        workflow("start", "order", "--id", "buggy");
        assertTrue(awaitStatus("buggy", "Held").contains("IllegalStateException: a bug"));
        assertEquals(0, Order.lines(files, "buggy.refunded"));
        workflow("cancel", "buggy");
        awaitStatus("buggy", "Canceled");
        assertEquals(1, Order.lines(files, "buggy.refunded"));
    }

    private void awaitRuns(int runs) {
        Await.until("both steps have begun " + runs + " times",
                () -> Order.lines(files, "poison.began") == runs && Order.lines(files, "neighbour.began") == runs);
    }

    /** Returns what {@code show} prints. */
    private String awaitStatus(String id, String status) {
        Pattern wanted = Pattern.compile("\"status\" *: *\"" + status + "\"");
        Await.until(id + " is " + status, () -> wanted.matcher(workflow("show", id, "--json")).find());
        return workflow("show", id, "--json");
    }

    private String workflow(String... words) {
        return cloud.command(Stream.of(List.of("workflow"), List.of(words), List.of("--deployment", "shop"))
                .flatMap(List::stream).toArray(String[]::new)).text();
    }
}
