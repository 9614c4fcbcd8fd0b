package io.lazuli.host.code;

import io.lazuli.host.link.Link;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import io.lazuli.role.WorkflowRole;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.WorkflowRequest;
import io.lazuli.support.workflow.WorkflowCode;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A workflow role as a worker whose work is to take episodes and steps from its node. */
final class WorkflowWorker implements WorkerRole {

    /** The node admits no more links of a run. The next run has new ones. */
    private static final int MAX_RECONNECTS = 2;

    private final CodeSpec spec;
    private final WorkflowRole<?, ?> role;
    private final InstanceContext instance;
    private final WorkflowCode code;
    private final WorkflowThreads threads;
    /** Null until work is asked for. */
    private Link link;
    /** Completes when the hub has all answers of a drained run. */
    private CompletableFuture<Reply> served;

    WorkflowWorker(CodeSpec spec, WorkflowRole<?, ?> role, InstanceContext instance, InstanceLog log) {
        this.spec = spec;
        this.role = role;
        this.instance = instance;
        this.code = new WorkflowCode(role, instance, instance.node()::json, instance.node()::roleOf,
                spec.codeOptions().getBoolean("holdsOnException"));
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        int maxSteps = spec.codeOptions().getInt("maxSteps");
        this.threads = new WorkflowThreads(code, maxSteps, instance.logger(), work -> Thread.ofVirtual()
                .name(spec.instanceId()).unstarted(() -> {
                    Thread.currentThread().setContextClassLoader(loader);
                    RoleOutput.to(log);
                    work.run();
                }));
    }

    @Override
    public void onStart(RoleContext context) throws Exception {
        role.onStart(context);
    }

    /** The instance is Ready by now. */
    @Override
    public void run(RoleContext context) throws InterruptedException, ExecutionException {
        for (int reconnects = 0; !context.stopping(); reconnects++) {
            link = instance.node().link().open(threads);
            served = link.ask(new WorkflowRequest.Serve(List.copyOf(code.taskNames()))).toCompletableFuture();
            try {
                CompletableFuture.anyOf(served, context.stopped().toCompletableFuture()).get();
            } catch (ExecutionException e) {
                if (reconnects == MAX_RECONNECTS || !link.closed().toCompletableFuture().isDone()) {
                    throw new IllegalStateException("the instance gets no work: " + e.getCause().getMessage(), e);
                }
                context.logger().log(Level.WARNING, "connecting anew, since " + e.getCause().getMessage());
                // The hub offers this work to others by now.
                threads.abandonAll();
            }
        }
    }

    @Override
    public void onStop(RoleContext context) throws Exception {
        try {
            if (link != null) {
                drain(spec.graceMillis());
            }
        } finally {
            threads.close();
        }
        role.onStop(context);
    }

    private void drain(long graceMillis) throws InterruptedException {
        try {
            link.ask(new WorkflowRequest.Drain());
            served.get(graceMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            instance.logger().log(Level.WARNING,
                    "steps that have not ended within the stop timeout are interrupted, and will run again");
        } catch (ExecutionException e) {
            instance.logger().log(Level.INFO, "nothing is left to drain, since " + e.getCause().getMessage());
        }
    }
}
