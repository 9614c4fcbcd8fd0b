package io.lazuli.shell.service;

import io.lazuli.fabric.api.JobService;
import io.lazuli.kernel.Failures;
import io.lazuli.shell.session.ShellRequest;
import io.lazuli.shell.session.ShellTarget;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.instance.InstanceKey;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An interactive run that is stored. */
record RunTarget(JobService jobs, InstanceKey key, String requestId, String project) implements ShellTarget {

    private static final Logger LOG = LoggerFactory.getLogger(RunTarget.class);

    @Override
    public CompletionStage<ShellTarget.State> state() {
        return jobs.locate(key.deployment(), key.role(), key.index()).thenApply(this::stateOf);
    }

    private ShellTarget.State stateOf(JobService.RunLocation found) {
        RunResult result = found.run().result();
        if (!found.run().cause().requestId().equals(requestId)) {
            // A new deployment of this name has used the number again.
            return new ShellTarget.Ended(key.deployment() + " was removed");
        }
        if (result.hasEnded()) {
            return new ShellTarget.Ended(key + " has ended" + (result.error().isEmpty() ? "" : ": " + result.error()));
        }
        return found.node().isPresent()
                ? new ShellTarget.Placed(found.node().get(), new ShellRequest.Attach(key, found.generation(), project))
                : new ShellTarget.Pending(result.error().isEmpty() ? "" : key + " waits for a node: " + result.error());
    }

    @Override
    public void abandon() {
        state().thenCompose(state -> state instanceof ShellTarget.Ended ? CompletableFuture.completedStage(null)
                : jobs.stop(key.deployment(), key.role(), key.index())).exceptionally(failure -> {
                    LOG.info("{} has lost its client, and will time out: {}", key, Failures.cause(failure).toString());
                    return null;
                });
    }
}
