package io.lazuli.bench.role;

import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import java.util.concurrent.ExecutionException;

/** A worker that logs a line and waits for its stop. */
public final class Idler implements WorkerRole {

    @Override
    public void run(RoleContext context) throws InterruptedException, ExecutionException {
        context.logger().log(System.Logger.Level.INFO, "works as " + context.instanceId());
        context.stopped().toCompletableFuture().get();
    }
}
