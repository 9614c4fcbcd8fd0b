package io.lazuli.host.code;

import io.lazuli.host.link.Link;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import io.lazuli.support.entity.Commands;
import io.lazuli.support.entity.EntityHost;
import io.lazuli.support.entity.QueueFeed;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.persistence.TypeWarnings;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;

/** An entity role as a worker whose work is to hold its copies, and to pass on the commands from HTTP and from its queue. */
final class EntityWorker implements WorkerRole {

    private final InstanceContext context;
    private final NodeAccess node;
    private final EntityHost host;
    private final Consumer<Behavior<RoleActorSupervisor.Command>> spawner;
    private final List<WorkerRole> sources = new ArrayList<>();
    private final List<WorkerRole> startedSources = new ArrayList<>();
    private final CompletionStage<InstanceCode> code;

    private EntityWorker(
            InstanceContext context, EntityHost host, Consumer<Behavior<RoleActorSupervisor.Command>> spawner,
            CompletionStage<InstanceCode> code) {
        this.context = context;
        this.node = context.node();
        this.host = host;
        this.spawner = spawner;
        this.code = code;
    }

    static InstanceCode start(
            CodeSpec spec, InstanceContext context, InstanceLog log, CodeEvents events, QueueClient queues,
            Consumer<Behavior<RoleActorSupervisor.Command>> spawner) {
        KeyCalls calls = new KeyCalls();
        context.sendHeartbeatsTo(calls);
        CodeEvents watched = new BlockedKeyWatch(
                calls, spec.codeOptions().getLong("heartbeatTimeoutMillis"), log, context::markStopUnplanned, events).start();
        CompletableFuture<InstanceCode> code = new CompletableFuture<>();
        code.complete(WorkerCode.start(spec, context, log, watched, role -> {
            Class<?> type = role.getClass();
            NodeAccess node = context.node();
            EntityWorker worker = new EntityWorker(context, new EntityHost(new EntityHost.Needs(
                    () -> newRole(type), Commands.of(type), node.json(), context, node.link(),
                    behavior -> RoleActorSupervisor.scoped(behavior, type.getClassLoader(), log, () -> {}),
                    new Problems(events), NodeAccess::nowMillis, spec.codeOptions().getBoolean("entity.pipelined"),
                    // Each warning comes once, so it bypasses the rate limit, which could drop it.
                    new TypeWarnings(context.logger(), events::problem, spec.codeOptions().getBoolean("rejectsChangedValues"))),
                    calls), spawner, code);
            List<String> http = spec.codeOptions().getStringList("entity.httpCommands");
            if (!http.isEmpty()) {
                worker.sources.add(
                        new WebWorker(spec, new EntityHandler(context.role(), http, node.entities(), node.json()), log));
            }
            if (!spec.codeOptions().getString("queue.name").isEmpty()) {
                worker.sources.add(new QueueWorker(spec, new QueueFeed(node.entities(), node.json()), context, queues, code));
            }
            return worker;
        }));
        return code.join();
    }

    @Override
    public void onStart(RoleContext given) throws Exception {
        try {
            spawner.accept(host.behavior());
            host.started().get();
            for (WorkerRole source : sources) {
                source.onStart(context);
                startedSources.add(source);
            }
            // The node forgets the copies of a link that has closed, so they must not live on.
            Link link = node.link().serve(host).toCompletableFuture().get();
            link.closed().thenRun(host::stop);
            host.stopped().thenRun(() -> {
                if (!context.stopping()) {
                    context.logger().log(System.Logger.Level.ERROR, "the entities have lost their node");
                    code.thenAccept(InstanceCode::end);
                }
            });
        } catch (Exception e) {
            onStop(context);
            throw e;
        }
    }

    /** Only a queue has work of its own, and it is the last source. */
    @Override
    public void run(RoleContext given) throws Exception {
        if (sources.isEmpty()) {
            context.stopped().toCompletableFuture().get();
        } else {
            sources.getLast().run(context);
        }
    }

    /** The sources come first, since their last commands may need this instance's keys. */
    @Override
    public void onStop(RoleContext given) throws Exception {
        context.stop();
        try {
            for (WorkerRole source : startedSources) {
                source.onStop(context);
            }
            node.link().ask(new EntityRequest.Drain()).toCompletableFuture().get();
        } finally {
            host.stop();
        }
        if (host.started().isDone()) {
            host.stopped().get();
        }
    }

    private static Object newRole(Class<?> type) throws Exception {
        try {
            return type.getConstructor().newInstance();
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /** Tells the newest problem, at most once in an interval, since each makes the node report to the controller. */
    private static final class Problems implements Consumer<String> {

        private static final long INTERVAL_MILLIS = 1_000;

        private final CodeEvents events;
        private final AtomicReference<String> untold = new AtomicReference<>();

        Problems(CodeEvents events) {
            this.events = events;
        }

        @Override
        public void accept(String problem) {
            if (untold.getAndSet(problem) == null) {
                CompletableFuture.delayedExecutor(INTERVAL_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                        .execute(() -> events.problem(untold.getAndSet(null)));
            }
        }
    }
}
