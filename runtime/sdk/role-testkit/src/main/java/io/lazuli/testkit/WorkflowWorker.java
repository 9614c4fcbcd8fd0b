package io.lazuli.testkit;

import io.lazuli.role.RoleContext;
import io.lazuli.role.Step;
import io.lazuli.role.WorkerRole;
import io.lazuli.role.WorkflowRole;
import io.lazuli.support.workflow.Attempt;
import io.lazuli.support.workflow.Decision;
import io.lazuli.support.workflow.Episode;
import io.lazuli.support.workflow.TaskOutcome;
import io.lazuli.support.workflow.WorkflowCode;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A workflow role as a worker. The cloud's own {@link WorkflowCode} replays episodes and judges attempts. */
final class WorkflowWorker implements WorkerRole {

    final Map<String, Step.Body<?, ?>> replacements = new ConcurrentHashMap<>();
    volatile boolean stepsRunTwice;
    private final WorkflowRole<?, ?> role;
    private final WorkflowCode code;
    private final Set<String> taskNames;
    private final TestInstance instance;
    private final TestContext context;
    private final TestClock clock;
    private final TestHub hub;
    /** Guarded by the clock. */
    private int running;

    WorkflowWorker(WorkflowRole<?, ?> role, TestInstance instance, boolean holdsOnException) {
        this.role = role;
        this.instance = instance;
        this.context = instance.context;
        this.clock = context.cloud.clock;
        this.hub = context.cloud.hub;
        this.code = context.codeOf(role, holdsOnException);
        this.taskNames = code.taskNames();
    }

    boolean serves(Step<?, ?> step) {
        return taskNames.contains(context.role() + "." + step.name());
    }

    @Override
    public void onStart(RoleContext given) throws Exception {
        role.onStart(given);
        clock.change(hub::endHolds);
    }

    @Override
    public void run(RoleContext given) throws InterruptedException {
        context.spareThisThread();
        while (!context.stopping()) {
            Optional<TestRun> run;
            Optional<Episode> episode;
            synchronized (clock) {
                clock.park(() -> context.stopping() || hub.nextEpisode(context.role(), instance).isPresent()
                        || hub.nextTask(taskNames::contains, instance).isPresent());
                if (context.stopping()) {
                    break;
                }
                hub.nextTask(taskNames::contains, instance).ifPresent(this::begin);
                run = hub.nextEpisode(context.role(), instance);
                episode = run.map(hub::take);
            }
            if (run.isPresent()) {
                replay(run.get(), episode.orElseThrow());
            }
        }
        clock.park(() -> running == 0);
    }

    @Override
    public void onStop(RoleContext given) throws Exception {
        role.onStop(given);
    }

    private void replay(TestRun run, Episode episode) throws InterruptedException {
        try {
            Decision decision = code.replay(episode);
            if (decision instanceof Decision.Hold hold) {
                context.logger().log(Level.WARNING, "workflow " + run.id + " is held: " + hold.reason());
            }
            clock.change(() -> hub.decide(run, episode, decision, instance));
        } finally {
            clock.change(() -> hub.release(run));
        }
    }

    private void begin(TestHub.OpenTask open) {
        hub.take(open);
        Attempt attempt = code.attempt(open.task()).orElseThrow();
        open.run().steps.add(attempt.step().name());
        running++;
        context.start(() -> {
            Thread thread = Thread.currentThread();
            BooleanSupplier inTime = clock.schedule(attempt.step().timeout(), () -> {
                hub.complete(open, attempt.timedOut(thread), instance);
                running--;
            });
            perform(open, attempt, inTime);
        });
    }

    private void perform(TestHub.OpenTask open, Attempt attempt, BooleanSupplier inTime) {
        Step.Body<?, ?> body = replacements.getOrDefault(attempt.step().name(), attempt.step().body());
        try {
            TaskOutcome first = attempt.call(body);
            TaskOutcome outcome = stepsRunTwice ? attempt.call(body) : first;
            end(open, inTime, context.hasCrashed() ? null : () -> outcome);
        } catch (Throwable e) {
            end(open, inTime, context.stopping() ? null : () -> attempt.failed(e));
        }
    }

    /** @param outcome null if the attempt does not count */
    private void end(TestHub.OpenTask open, BooleanSupplier inTime, Supplier<TaskOutcome> outcome) {
        clock.change(() -> {
            if (inTime.getAsBoolean()) {
                running--;
                if (outcome == null) {
                    hub.release(open);
                } else {
                    hub.complete(open, outcome.get(), instance);
                }
            }
        });
    }
}
