package io.lazuli.host.code;

import com.sun.net.httpserver.HttpHandler;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.log.InstanceLogger;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.role.WorkerRole;
import io.lazuli.role.WorkflowRole;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.role.RoleKind;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/** Runs instances' code in this JVM; the same in a node and in a role host. */
public final class CodeRunner {

    private final Function<InstanceKey, InstanceLog> logs;
    private final PeerBoard peers;
    private final QueueClient ownQueues;
    /** Of other accounts, by their names. */
    private final Map<String, QueueClient> otherQueues = new ConcurrentHashMap<>();

    public CodeRunner(Function<InstanceKey, InstanceLog> logs, PeerBoard peers, QueueClient queues) {
        this.logs = logs;
        this.peers = peers;
        this.ownQueues = queues;
    }

    /** Starts a worker or a handler, or an actor role by way of {@code spawner}; returns at once. */
    public InstanceCode start(CodeSpec spec, CodeEvents events, Consumer<Behavior<RoleActorSupervisor.Command>> spawner) {
        InstanceLog log = logs.apply(spec.key()).masking(spec.mask());
        QueueClient queues = spec.grant().storage().map(this::queuesOf).orElse(ownQueues);
        InstanceContext context = new InstanceContext(spec, peers, new InstanceLogger(spec.key().toString(), log), queues);
        return spec.hasOwnActorSystem()
                ? OwnSystemCode.start(spec, context, log, events, (heard, own) -> start(spec, context, log, heard, own))
                : start(spec, context, log, events, spawner);
    }

    private static InstanceCode start(
            CodeSpec spec, InstanceContext context, InstanceLog log, CodeEvents events,
            Consumer<Behavior<RoleActorSupervisor.Command>> spawner) {
        long heartbeatMillis = spec.codeOptions().getLong("heartbeatTimeoutMillis");
        // An entity role watches each call of its keys instead.
        CodeEvents watched = heartbeatMillis > 0 && spec.kind() != RoleKind.ENTITY
                ? new HeartbeatWatch(heartbeatMillis, context, events) : events;
        return switch (spec.kind()) {
            case WORKER, JOB -> WorkerCode.start(spec, context, log, watched, WorkerRole.class::cast);
            case WEB -> WorkerCode.start(spec, context, log, watched, role -> new WebWorker(spec, (HttpHandler) role, log));
            case QUEUE -> QueueWorker.start(spec, context, log, watched, context.queues());
            case ENTITY -> EntityWorker.start(spec, context, log, watched, context.queues(), spawner);
            case WORKFLOW -> WorkerCode.start(
                    spec, context, log, watched, role -> new WorkflowWorker(spec, (WorkflowRole<?, ?>) role, context, log));
            case ACTOR -> ActorCode.start(spec, context, log, watched, spawner);
        };
    }

    private QueueClient queuesOf(StorageAccess access) {
        return access.equals(ownQueues.access()) ? ownQueues : otherQueues.compute(access.account(),
                (account, known) -> known != null && known.access().equals(access) ? known : ownQueues.with(access));
    }
}
