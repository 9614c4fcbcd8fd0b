package io.lazuli.entity;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.state.ActorJournals;
import io.lazuli.fabric.state.RoleState;
import io.lazuli.host.link.Link;
import io.lazuli.host.link.NodeServices;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.spec.web.EntityShortcut;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.support.entity.EntityLimits;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.link.TokenRequest;
import io.lazuli.support.link.WorkflowRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;

/** Wires entities into a node, and serves the links of its roles. To be made on every node. See {@code DESIGN.md}. */
public final class Entities implements NodeServices {

    private final RoleState state;
    private final UpdateService updates;
    private final LocalHosts hosts = new LocalHosts(this::hostsChanged);
    private final ActorRef<HostReporter.Command> reporter;
    private final EntityCalls calls;
    private final EntityOperations operations;
    private final EntityShortcut shortcut;
    private volatile PackageClasses packages;

    public Entities(ActorSystem<?> system, NodeId node, RoleState state, FabricService fabric, LeaderBoard leaders, Clock clock) {
        this.state = state;
        this.updates = fabric.updates();
        ShardRegion region = new ShardRegion(system, leaders, new ShardActor.Needs(
                hosts, new ShardRows.Needs(state.journals(), state.requests(), clock, system.executionContext()), node,
                lanes(system, "entity-relay-", ShardRelay.create())));
        Cluster cluster = Cluster.get(system);
        this.reporter = system.systemActorOf(
                Behaviors.supervise(HostReporter.create(hosts, region)).onFailure(SupervisorStrategy.resume()),
                HostReporter.NAME, DispatcherSelector.blocking());
        Map<ShardId, ShardRouter.Located> located = new ConcurrentHashMap<>();
        this.calls = new EntityCalls(lanes(system, "entity-router-", ShardRouter.create(
                new ShardRouter.Needs(region::tell, shard -> isReachable(cluster, shard), located, clock))), clock);
        this.shortcut = new GatewayCommands(calls, located);
        this.operations = new ManagedEntities(system, fabric, calls, region, new StoredKeys(state.journals()));
    }

    /** For the management API. */
    public EntityOperations operations() {
        return operations;
    }

    /** For the gateway. */
    public EntityShortcut shortcut() {
        return shortcut;
    }

    @Override
    public void learn(List<CallableRole> roles, PackageClasses classes) {
        packages = classes;
        hosts.setRoles(roles);
    }

    @Override
    public Endpoint connect(InstanceSpec spec, Link link) {
        HostedInstance instance = new HostedInstance(
                spec, request -> link.ask(request).thenApply(reply -> checked(request, reply)).whenComplete((reply, failure) -> {
                    if (failure != null) {
                        link.close(RequestException.messageOf(failure));
                    }
                }), new NewEventTypes(spec, hosts, packages, updates));
        ActorJournals journals = state.of(spec);
        link.closed().thenAccept(why -> {
            journals.close();
            instance.abort("instance " + spec.key() + " has ended before it answered");
            hosts.remove(instance);
        });
        return request -> switch (request) {
            case JournalRequest asked ->
                    spec.kind() == RoleKind.ACTOR ? journals.serve(asked) : instance.store(asked.id().copy(), asked);
            case EntityRequest asked -> serve(instance, asked);
            case CopyRequest asked -> RequestException.failed("only a node asks this");
            case WorkflowRequest asked -> RequestException.failed("this node has no workflows");
            case TokenRequest asked -> RequestException.failed("this node has no identities");
        };
    }

    private CompletionStage<Reply> serve(HostedInstance instance, EntityRequest request) {
        InstanceSpec spec = instance.spec();
        return switch (request) {
            case EntityRequest.Call call ->
                    calls.call(hosts.role(spec.key().deployment(), call.role()), call).thenApply(Reply.class::cast);
            case EntityRequest.Remind remind -> instance.store(remind.copy(), remind);
            case EntityRequest.CancelReminder cancel -> instance.store(cancel.copy(), cancel);
            case EntityRequest.Serve serve -> {
                if (spec.kind() == RoleKind.ENTITY || spec.kind() == RoleKind.ACTOR) {
                    hosts.add(instance);
                }
                yield CompletableFuture.completedFuture(Reply.DONE);
            }
            case EntityRequest.Drain drain -> {
                CompletionStage<Reply> drained = instance.drain();
                hosts.remove(instance);
                yield drained;
            }
        };
    }

    /** Role code is not trusted to keep to the protocol. */
    private static Reply checked(Request request, Reply reply) {
        if (reply instanceof Reply.Result result) {
            EntityLimits.message(result.body());
        }
        if ((request instanceof CopyRequest.Activate) != (reply instanceof Reply.Ended)) {
            throw new RequestException("a reply does not fit its request");
        }
        return reply;
    }

    private static <T> Lanes<ActorRef<T>> lanes(ActorSystem<?> system, String name, Behavior<T> behavior) {
        return Lanes.forCores(Runtime.getRuntime().availableProcessors(), lane -> system.systemActorOf(
                Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume()), name + lane, Props.empty()));
    }

    private void hostsChanged() {
        reporter.tell(HostReporter.Prompt.CHANGED);
    }

    private static boolean isReachable(Cluster cluster, ActorRef<?> actor) {
        return !cluster.state().unreachable().exists(member -> member.address().equals(actor.path().address()));
    }
}
