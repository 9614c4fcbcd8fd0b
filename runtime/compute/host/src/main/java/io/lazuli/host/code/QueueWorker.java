package io.lazuli.host.code;

import com.typesafe.config.Config;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.host.queue.QueueReceiver;
import io.lazuli.host.queue.Supervision;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import io.lazuli.role.delivery.QueueOptions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A queue role as a worker whose work is to feed it. */
final class QueueWorker implements WorkerRole, Supervision {

    private final CodeSpec spec;
    private final QueueRole role;
    private final InstanceContext instance;
    private final QueueClient queues;
    private final CompletionStage<InstanceCode> code;
    private QueueReceiver receiver;

    QueueWorker(
            CodeSpec spec, QueueRole role, InstanceContext instance, QueueClient queues, CompletionStage<InstanceCode> code) {
        this.spec = spec;
        this.role = role;
        this.instance = instance;
        this.queues = queues;
        this.code = code;
    }

    static InstanceCode start(CodeSpec spec, InstanceContext context, InstanceLog log, CodeEvents events, QueueClient queues) {
        CompletableFuture<InstanceCode> code = new CompletableFuture<>();
        code.complete(WorkerCode.start(
                spec, context, log, events, role -> new QueueWorker(spec, (QueueRole) role, context, queues, code)));
        return code.join();
    }

    @Override
    public void onStart(RoleContext context) throws Exception {
        Config queue = spec.codeOptions().getConfig("queue");
        QueueOptions configured = new QueueOptions(queue.getString("name"), queue.getInt("concurrency"),
                queue.getInt("maxAttempts"), queue.getBoolean("base64"), queue.getLong("retryDelayMillis"),
                queue.getLong("visibilityTimeoutMillis"), queue.getString("blobs"))
                .of(spec.key().deployment(), spec.key().role());
        QueueOptions options = role.queueName(context).map(configured::withName).orElse(configured);
        if (configured.takesBlobs() && !options.equals(configured)) {
            throw new IllegalStateException("the role has the key 'blobs', so queueName must not name a queue");
        }
        receiver = new QueueReceiver(role, options, context, queues, this);
        receiver.open();
        role.onStart(context);
        context.logger().log(System.Logger.Level.INFO, "receiving from queue " + options.name()
                + (options.takesBlobs() ? ", which has the changes of " + options.blobs() : ""));
    }

    @Override
    public void run(RoleContext context) throws InterruptedException {
        receiver.run();
    }

    /** The last part of the stop timeout is left for giving messages back and for the role's own cleaning up. */
    @Override
    public void onStop(RoleContext context) throws Exception {
        receiver.drain(Duration.ofMillis(spec.graceMillis()));
        role.onStop(context);
    }

    @Override
    public boolean isRestart() {
        return spec.run() > 1;
    }

    @Override
    public boolean isStopUnplanned() {
        return instance.isStopUnplanned();
    }

    @Override
    public void giveUp() {
        code.thenAccept(InstanceCode::end);
    }
}
