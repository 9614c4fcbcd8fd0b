package io.lazuli.systemtest.workflows;

import io.lazuli.role.Retry;
import io.lazuli.role.RoleContext;
import io.lazuli.role.Signal;
import io.lazuli.role.Step;
import io.lazuli.role.StepContext;
import io.lazuli.role.WorkerRole;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowException;
import io.lazuli.role.WorkflowRef;
import io.lazuli.role.WorkflowRole;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The roles of {@link WorkflowRoleTest}. They speak with it through files in the directory that their setting names. */
public final class FlowRoles {

    static final Signal<String> APPROVED = Signal.of("approved", String.class);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private FlowRoles() {}

    /** Its eight steps end only when all of them run. */
    public static final class Order implements WorkflowRole<Integer, String> {

        private static final int PARALLEL = 8;

        private final CountDownLatch all = new CountDownLatch(PARALLEL);
        private final Step<Integer, Integer> meet = Step.named("meet").returns((number, step) -> {
            all.countDown();
            all.await();
            return number;
        });
        private final Step<Void, String> flaky = Step.named("flaky")
                .retry(Retry.attempts(2).backoff(Duration.ZERO, Duration.ZERO)).returns((none, step) -> {
                    if (step.attempt() == 1) {
                        throw new IOException("not yet");
                    }
                    return "attempt " + step.attempt();
                });

        @Override
        public String run(Integer base, Workflow flow) {
            List<Integer> met = flow.all(IntStream.range(0, PARALLEL).mapToObj(i -> flow.start(meet, base + i)).toList());
            int doubled = flow.callChild(Twice.class, met.stream().mapToInt(Integer::intValue).sum());
            flow.setCustomStatus("waits");
            return doubled + " " + flow.awaitSignal(APPROVED) + " " + flow.call(flaky, null);
        }
    }

    public static final class Twice implements WorkflowRole<Integer, Integer> {
        @Override
        public Integer run(Integer number, Workflow flow) {
            return 2 * number;
        }
    }

    /** Notes what each of its calls has given. */
    public static final class Caller implements WorkerRole {
        @Override
        public void run(RoleContext context) throws Exception {
            WorkflowRef<Integer, String> order = context.workflow(Order.class, "größe/1");
            WorkflowRef<Integer, String> canceled = context.workflow(Order.class, "canceled");
            List<Object> seen = new ArrayList<>(List.of(
                    refusal(() -> order.signal(APPROVED, "early")), order.state().isPresent(), order.start(1), order.start(2),
                    refusal(() -> order.await(Duration.ofMillis(1))).split(":")[0]));
            order.signal(APPROVED, "yes ✓");
            seen.addAll(List.of(order.await(PATIENCE), order.state().orElseThrow().customStatus(String.class).orElseThrow()));
            canceled.start(1);
            canceled.cancel("no need");
            seen.add(refusal(() -> canceled.await(PATIENCE)).split(":")[0]);
            seen.add(refusal(() -> context.workflow("ordre", "typo", Void.class, Void.class).start(null)));
            note(context, "calls", String.join("\n", seen.stream().map(String::valueOf).toList()));
            context.stopped().toCompletableFuture().get();
        }

        private static String refusal(Runnable call) {
            try {
                call.run();
                return "no refusal";
            } catch (WorkflowException e) {
                return e.reason() + ": " + e.getMessage();
            }
        }
    }

    public static final class Pay implements WorkflowRole<Void, String> {

        private static final Step<Void, String> CHARGE = Step.named("charge").returns((none, step) -> {
            note(step.context(), step.workflowId() + ".charged", "once");
            return "charged";
        });

        @Override
        public String run(Void none, Workflow flow) {
            return flow.call(CHARGE, null) + " " + flow.awaitSignal(APPROVED);
        }
    }

    /** A later version of {@link Pay} that does not fit its histories. */
    public static final class Refund implements WorkflowRole<Void, String> {

        private static final Step<Void, String> REFUND = Step.named("refund").returns((none, step) -> "refunded");

        @Override
        public String run(Void none, Workflow flow) {
            return flow.call(REFUND, null) + " " + flow.awaitSignal(APPROVED);
        }
    }

    /** Its step notes its process in {@code ID.began}, and waits for the file {@code ID.go}. */
    public static final class Gated implements WorkflowRole<Void, String> {

        private static final Step<Void, String> PASS = Step.named("pass").returns((none, step) -> {
            note(step.context(), step.workflowId() + ".began", Long.toString(ProcessHandle.current().pid()));
            while (!Files.exists(file(step.context(), step.workflowId() + ".go"))) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                if (Thread.interrupted()) {
                    note(step.context(), step.workflowId() + ".interrupted", "yes");
                    throw new InterruptedException();
                }
            }
            return "passed";
        });

        @Override
        public String run(Void none, Workflow flow) {
            return flow.call(PASS, null);
        }
    }

    /** Its step closes the link of its run, when it first runs. */
    public static final class Unlinking implements WorkflowRole<Void, String> {

        private final CountDownLatch first = new CountDownLatch(1);
        private final Step<Void, String> cut = Step.named("cut").returns(this::cut);

        @Override
        public String run(Void none, Workflow flow) {
            return flow.call(cut, null);
        }

        private String cut(Void none, StepContext step) throws ReflectiveOperationException {
            if (first.getCount() == 0) {
                return "the same run";
            }
            first.countDown();
            Object link = part(part(part(step.context(), "node"), "link"), "link");
            link.getClass().getMethod("close", String.class).invoke(link, "the test has closed it");
            return "lost";
        }

        private static Object part(Object whole, String name) throws ReflectiveOperationException {
            Method getter = whole.getClass().getDeclaredMethod(name);
            getter.setAccessible(true);
            return getter.invoke(whole);
        }
    }

    /** Has a history that fits into no frame of the link. With the id {@code greedy} it asks for too much at once. */
    public static final class Bulky implements WorkflowRole<Void, Integer> {

        static final int STEPS = 10;
        static final int CHARS = 500_000;
        private static final Step<String, String> FILL = Step.named("fill").returns((text, step) -> text.repeat(CHARS));

        @Override
        public Integer run(Void none, Workflow flow) {
            String text = flow.id().equals("greedy") ? "ä".repeat(CHARS) : "ä";
            List<String> results = flow.all(IntStream.range(0, STEPS).mapToObj(i -> flow.start(FILL, text)).toList());
            return results.stream().mapToInt(String::length).sum();
        }
    }

    /** It charges, and ships once the file {@code ID.stock} exists. With the input true it notes a refund. */
    public static final class Shipping implements WorkflowRole<Boolean, String> {

        private static final Step<Void, Void> CHARGE = noting("charge");
        private static final Step<Void, Void> REFUND = noting("refund");
        private static final Step<UUID, String> SHIP = Step.named("ship").returns((parcel, step) -> {
            note(step.context(), step.workflowId() + ".shipped", parcel + " " + step.idempotencyKey());
            return Files.readString(file(step.context(), step.workflowId() + ".stock"));
        });

        @Override
        public String run(Boolean refunds, Workflow flow) {
            flow.call(CHARGE, null);
            if (refunds) {
                flow.compensateWith(REFUND, null);
            }
            return flow.call(SHIP, flow.newId());
        }
    }

    /** Its child has the id {@code ID-child}. */
    public static final class Forwarding implements WorkflowRole<Boolean, String> {
        @Override
        public String run(Boolean refunds, Workflow flow) {
            return flow.startChild(Shipping.class, flow.id() + "-child", refunds).get();
        }
    }

    /** It notes a refund, and goes beyond the limit that its id names. With the id {@code long} it only has many steps. */
    public static final class Excessive implements WorkflowRole<Void, Integer> {

        static final int STEPS = 200;

        private static final Step<Void, Void> REFUND = noting("refund");
        private static final Step<Integer, String> FILL = Step.named("fill").returns((chars, step) -> "x".repeat(chars));

        @Override
        public Integer run(Void none, Workflow flow) {
            flow.compensateWith(REFUND, null);
            switch (flow.id()) {
                case "children" -> IntStream.rangeClosed(0, 10_000).forEach(i -> flow.startChild(Twice.class, i));
                case "history" -> IntStream.range(0, 40).forEach(i -> flow.call(FILL, 1_000_000));
                default -> IntStream.range(0, STEPS).forEach(i -> flow.call(FILL, 1));
            }
            return flow.historySize();
        }
    }

    /** It sends a signal before its wait and one after it. */
    public static class Sending implements WorkflowRole<Void, Void> {
        @Override
        public Void run(Void none, Workflow flow) {
            if (getClass() == Sending.class) {
                flow.send("warehouse", Signal.of("placed"), Signal.None.NONE);
            }
            flow.send("warehouse", APPROVED, flow.awaitSignal(APPROVED));
            return null;
        }
    }

    /** A later version of {@link Sending} without the first signal. */
    public static final class SendingLess extends Sending {}

    private static Step<Void, Void> noting(String name) {
        return Step.named(name).runs((none, step) -> note(step.context(), step.workflowId() + ".steps", name));
    }

    private static Path file(RoleContext context, String name) {
        return Path.of(context.settings().get("files"), name);
    }

    private static void note(RoleContext context, String name, String line) throws IOException {
        Files.writeString(file(context, name), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
