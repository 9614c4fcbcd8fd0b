package io.lazuli.service;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.ports.Port;
import io.lazuli.net.tls.PortAddresses;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.periodic.PeriodicActor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Starts the services of one life of a node, and keeps what they provide to each other. */
public final class ServiceHost {

    private static final Duration SPAWN_TIMEOUT = Duration.ofSeconds(60);

    record LateStep(Runnable step) {}

    private final NodeCore core;
    private final List<Service> services;
    private final Consumer<AutoCloseable> owner;
    private final Map<Class<?>, List<Object>> provided = new ConcurrentHashMap<>();

    /**
     * @param services of all nodes; those of other node roles are left out
     * @param owner closes what it is given after the actor system, the last one first
     */
    public ServiceHost(NodeCore core, List<Service> services, Consumer<AutoCloseable> owner) {
        this.core = core;
        this.services = services.stream().filter(service -> service.describe().runsOn(core.place().facts().nodeRoles())).toList();
        this.owner = owner;
    }

    /** Offers a part of the node to its services. */
    public <T> void provide(Class<T> type, T value) {
        provided.computeIfAbsent(type, none -> new CopyOnWriteArrayList<>()).add(value);
    }

    public <T> List<T> all(Class<T> type) {
        return provided.getOrDefault(type, List.of()).stream().map(type::cast).toList();
    }

    /**
     * Starts all services, stage by stage. Blocks.
     *
     * @throws NodeStartException if one cannot start
     */
    public void start() {
        start(Descriptor.Stage.WORK);
        start(Descriptor.Stage.FRONT);
        all(LateStep.class).forEach(late -> late.step().run());
        startPeriodicWork();
        start(Descriptor.Stage.JOIN);
    }

    private void start(Descriptor.Stage stage) {
        for (Service service : services) {
            Descriptor descriptor = service.describe();
            if (descriptor.stage() == stage) {
                ServiceContext context = new ServiceContext(core, this, descriptor);
                service.start(context);
                context.checkPromises();
            }
        }
    }

    private void startPeriodicWork() {
        // Each task takes one thread while it runs, and one more while it renews a lease.
        ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().name("periodic-", 1).daemon().factory());
        owner.accept(threads::shutdownNow);
        PeriodicActor.Needs needs =
                new PeriodicActor.Needs(core.leadsStore(), core.stores().rowStore().formatLevel(), threads, core.machineClock());
        for (Periodic work : all(Periodic.class)) {
            spawn(PeriodicActor.create(work, needs), work.name(), DispatcherSelector.defaultDispatcher());
        }
    }

    Map<String, String> endpoints() {
        return services.stream().flatMap(service -> service.describe().ports().stream())
                .filter(port -> port.number(core.config()) != 0)
                .collect(Collectors.toMap(Port::name, port -> PortAddresses.own(port, core.place().host(), core.config())));
    }

    /** See {@link ServiceContext#closeBeforeActors}. */
    public void closeBeforeActors(AutoCloseable part) {
        AtomicBoolean closed = new AtomicBoolean();
        AutoCloseable once = own(() -> {
            if (!closed.getAndSet(true)) {
                part.close();
            }
        });
        CoordinatedShutdown.get(core.system()).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "close", () -> {
            Steps.close(once);
            return CompletableFuture.completedStage(Done.getInstance());
        });
    }

    <T extends AutoCloseable> T own(T part) {
        owner.accept(part);
        return part;
    }

    <T> ActorRef<T> spawn(Behavior<T> behavior, String name, DispatcherSelector dispatcher) {
        CompletionStage<ActorRef<T>> spawned = Asking.<NodeGuardian.Spawn<?>, ActorRef<T>>ask(core.system(),
                replyTo -> new NodeGuardian.Spawn<>(behavior, name, dispatcher, replyTo), SPAWN_TIMEOUT, core.system());
        return Steps.await(spawned, SPAWN_TIMEOUT.toMillis(), "the actor " + name);
    }
}
