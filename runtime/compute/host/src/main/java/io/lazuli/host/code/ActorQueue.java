package io.lazuli.host.code;

import io.lazuli.support.entity.ActorFeed;
import io.lazuli.support.entity.Mailbox;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The queue of one run of an actor role. It feeds the run's own actor from when that is ready until the run stops. */
final class ActorQueue {

    private final InstanceContext context;
    private final QueueWorker worker;

    /** Makes sure that the queue exists. Blocks. */
    ActorQueue(CodeSpec spec, InstanceContext context, Mailbox mailbox, InstanceCode code) throws Exception {
        this.context = context;
        ActorFeed feed =
                new ActorFeed(mailbox, context.node().json(), context.stopped().toCompletableFuture(), ActorQueue::await);
        this.worker = new QueueWorker(spec, feed, context, context.queues(), CompletableFuture.completedFuture(code));
        worker.onStart(context);
    }

    /**
     * Returns when the run stops and all its messages are settled.
     *
     * @param failed is told if the queue cannot be read any more, and has to stop the run
     */
    void feed(CompletableFuture<?> ready, Consumer<Exception> failed) throws Exception {
        try {
            CompletableFuture.anyOf(ready, context.stopped().toCompletableFuture()).join();
            worker.run(context);
        } catch (RuntimeException e) {
            failed.accept(e);
        } finally {
            worker.onStop(context);
        }
    }

    private static void await(CompletableFuture<?> event, long maxMillis) throws InterruptedException {
        try {
            event.get(maxMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException over) {
            // The caller looks at the event itself.
        }
    }
}
