package io.lazuli.samples.teamsite;

import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import io.lazuli.samples.teamsite.base.Backend;
import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.inbox.Mailer;
import io.lazuli.samples.teamsite.people.DirectoryCopy;
import io.lazuli.samples.teamsite.sites.Libraries;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The worker that does all periodic work. Each chore has a thread, so a slow mail server holds up no approval. */
public final class Clerk implements WorkerRole {

    private static final List<Class<? extends Chore>> CHORES = List.of(
            DirectoryCopy.class,
            Libraries.class,
            Mailer.class,
            Retention.class);

    @Override
    public void run(RoleContext context) {
        try (Backend backend = new Backend(context); ExecutorService threads = Executors.newCachedThreadPool()) {
            List<? extends Chore> chores = CHORES.stream().map(backend::make).toList();
            chores.forEach(chore -> threads.execute(() -> repeat(chore, context)));
            context.stopped().toCompletableFuture().join();
        }
    }

    private static void repeat(Chore chore, RoleContext context) {
        try {
            do {
                try {
                    chore.run();
                } catch (RuntimeException e) {
                    context.logger().log(System.Logger.Level.WARNING, chore.getClass().getSimpleName() + " has failed", e);
                }
            } while (context.pause(chore.interval()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
