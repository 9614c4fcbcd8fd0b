package io.lazuli.host.code;

import io.lazuli.host.log.InstanceLog;
import io.lazuli.role.WorkerRole;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * One run of a worker on one virtual thread: load, onStart, run, onStop. Asked to stop, the worker sees it at once and is
 * interrupted after a while; onStop is never interrupted by us before the run is given up. When run has ended by itself,
 * onStop has the stop timeout before the run is given up.
 */
final class WorkerCode implements InstanceCode {

    private final CodeSpec spec;
    private final InstanceContext context;
    private final InstanceLog log;
    private final CodeEvents events;
    private final AtomicBoolean ended = new AtomicBoolean();
    private final Object phase = new Object();
    /** In onStart or run, where an interrupt tells it to stop. Guarded by {@code phase}. */
    private boolean interruptible = true;
    private final Thread thread;

    private WorkerCode(
            CodeSpec spec, InstanceContext context, InstanceLog log, CodeEvents events, Function<Object, WorkerRole> asWorker) {
        this.spec = spec;
        this.context = context;
        this.log = log;
        this.events = events;
        this.thread = Thread.ofVirtual().name(spec.key().toString()).unstarted(() -> live(asWorker));
    }

    /** @param asWorker is given the object of the role's class */
    static WorkerCode start(
            CodeSpec spec, InstanceContext context, InstanceLog log, CodeEvents events, Function<Object, WorkerRole> asWorker) {
        WorkerCode code = new WorkerCode(spec, context, log, events, asWorker);
        code.thread.start();
        return code;
    }

    @Override
    public void stop() {
        context.stop();
        after(Math.min(spec.interruptAfterMillis(), spec.stopTimeoutMillis() / 2), this::interruptWork);
    }

    @Override
    public void end() {
        context.stop();
        thread.interrupt();
        finish(Errors.GIVEN_UP, true);
    }

    private void live(Function<Object, WorkerRole> asWorker) {
        if (context.isJob()) {
            RoleOutput.allTo(log);
        } else {
            RoleOutput.to(log);
            log.write("INFO", "starting, run " + spec.run());
        }
        String error = "";
        try (LoadedRole<Object> loaded = LoadedRole.load(spec, Object.class)) {
            context.loaded(loaded.loader(), log);
            WorkerRole role = asWorker.apply(loaded.role());
            role.onStart(context);
            error = work(role);
            endWork();
            cleanUp(role);
        } catch (Throwable e) {
            endWork();
            error = failed("failed", e);
        }
        finish(error, false);
    }

    /** @return why it ended, empty if it was to stop */
    private String work(WorkerRole role) {
        if (context.stopping()) {
            return "";
        }
        try {
            events.ready();
            role.run(context);
            return context.stopping() || context.isJob() ? "" : "run returned, but a worker must run until it is stopped";
        } catch (Throwable e) {
            if (context.stopping()) {
                log.write("INFO", "run ended while stopping, by " + Errors.describe(e));
                return "";
            }
            return failed("run failed", e);
        }
    }

    private void cleanUp(WorkerRole role) throws Exception {
        if (!context.stopping()) {
            after(spec.stopTimeoutMillis(), this::end);
        }
        role.onStop(context);
    }

    private String failed(String what, Throwable thrown) {
        log.write("ERROR", what, thrown);
        return Errors.describe(thrown);
    }

    private void interruptWork() {
        synchronized (phase) {
            if (interruptible) {
                thread.interrupt();
            }
        }
    }

    private void endWork() {
        synchronized (phase) {
            interruptible = false;
            Thread.interrupted();
        }
    }

    private void finish(String error, boolean givenUp) {
        if (ended.compareAndSet(false, true)) {
            RoleOutput.endLastLine();
            log.close();
            events.ended(error, givenUp, Math.max(context.exitCode(), error.isEmpty() ? 0 : 1));
        }
    }

    private void after(long millis, Runnable action) {
        Executor later = CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, task -> Thread.ofVirtual().start(task));
        later.execute(() -> {
            if (!ended.get()) {
                action.run();
            }
        });
    }
}
