package io.lazuli.storage.service.backup;

import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import java.time.Duration;

/** Role code for the tests' packages. */
public final class IdleWorker implements WorkerRole {

    @Override
    public void run(RoleContext context) throws InterruptedException {
        context.pause(Duration.ofHours(1));
    }
}
