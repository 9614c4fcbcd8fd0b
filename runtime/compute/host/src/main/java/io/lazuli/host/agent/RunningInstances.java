package io.lazuli.host.agent;

import io.lazuli.host.instance.RoleInstance;
import io.lazuli.host.publish.WebPublisher;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.agent.NodeAgentProtocol.Command;
import io.lazuli.spec.agent.NodeAgentProtocol.LocalCommand;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.DrainTimes;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.web.WebPublisherProtocol;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Starts and stops the copies of instances on a node, and tracks their supervisors. Part of a {@link NodeAgent}. */
final class RunningInstances {

    record InstanceHeard(RoleInstance.Event event) implements LocalCommand {}

    record InstanceTerminated(CopyId copy, ActorRef<RoleInstance.Command> instance) implements LocalCommand {}

    private final ActorContext<Command> agent;
    private final RoleInstance.Surroundings surroundings;
    private final RoleHosts roleHosts;
    private final ActorRef<WebPublisherProtocol.Command> publisher;
    private final Runnable onChange;
    private final int maxInstances;
    private final ActorRef<RoleInstance.Event> instanceEvents;
    private final Map<CopyId, Running> running = new TreeMap<>();
    /** Who waits until none of which instances runs. */
    private final Map<ActorRef<Done>, Predicate<InstanceSpec>> waiting = new HashMap<>();

    /** @param onChange schedules a report, and must not call this object */
    RunningInstances(ActorContext<Command> agent, RoleInstance.Surroundings surroundings, RoleHosts roleHosts,
            ActorRef<WebPublisherProtocol.Command> publisher, Runnable onChange) {
        this.agent = agent;
        this.surroundings = surroundings;
        this.roleHosts = roleHosts;
        this.publisher = publisher;
        this.onChange = onChange;
        this.maxInstances = surroundings.settings().maxInstances();
        this.instanceEvents = agent.messageAdapter(RoleInstance.Event.class, InstanceHeard::new);
    }

    Stream<Running> all() {
        return running.values().stream();
    }

    boolean has(CopyId copy) {
        return running.containsKey(copy);
    }

    void reconcile(List<InstanceSpec> assigned) {
        roleHosts.reconcile(assigned, all().map(Running::spec).toList());
        List<AssignmentPlan.Held> held = all().map(Running::held).toList();
        AssignmentPlan plan = AssignmentPlan.of(assigned, held, maxInstances);
        plan.toStop().forEach(this::stop);
        assigned.stream().filter(spec -> spec.options().hasImage() && has(spec.copy()) && !running.get(spec.copy()).stopping())
                .forEach(spec -> running.get(spec.copy()).instance().tell(new RoleInstance.SetMayFinish(spec.mayFinish())));
        plan.toStart().forEach(this::start);
        long count = assigned.stream().map(InstanceSpec::key).distinct().count();
        if (count > maxInstances) {
            agent.getLog().warn("Assigned {} instances, more than the {} that this node takes", count, maxInstances);
        }
    }

    private void start(InstanceSpec spec) {
        Behavior<RoleInstance.Command> behavior = switch (spec.isolation()) {
            case NODE -> RoleInstance.inNode(spec, surroundings, instanceEvents);
            case SERVICE -> RoleInstance.inRoleHost(spec, surroundings, instanceEvents, roleHosts.of(spec));
            case PROCESS -> RoleInstance.asProgram(spec, surroundings, instanceEvents);
        };
        ActorRef<RoleInstance.Command> instance = agent.spawnAnonymous(behavior);
        agent.watchWith(instance, new InstanceTerminated(spec.copy(), instance));
        InstanceStatus status = new InstanceStatus(
                spec.key(), spec.generation(), InstanceState.STARTING, 0, Clock.system().epochMillis(), "", 0);
        running.put(spec.copy(), new Running(spec, instance, status, false));
        onChange.run();
    }

    private void stop(CopyId copy) {
        Running instance = running.get(copy);
        running.put(copy, new Running(instance.spec(), instance.instance(), instance.status(), true));
        if (instance.status().port() == 0) {
            instance.instance().tell(new RoleInstance.Stop());
        } else {
            Duration timeout = Duration.ofMillis(DrainTimes.atNodeMillis(instance.spec()));
            publisher.tell(new WebPublisher.Drain(copy.key(), instance.status().port(), timeout, instance.instance()));
            onChange.run();
        }
    }

    /** Returns whether the copy has just become Ready. */
    boolean update(RoleInstance.Changed changed) {
        Running instance = current(changed.status().copy(), changed.instance());
        if (instance == null) {
            return false;
        }
        running.put(changed.status().copy(),
                new Running(instance.spec(), instance.instance(), changed.status(), instance.stopping()));
        onChange.run();
        return changed.status().state() == InstanceState.READY && instance.status().state() != InstanceState.READY;
    }

    /** Returns whether the copy was removed. The event of an earlier supervisor is ignored. */
    boolean removeFinished(RoleInstance.Finished finished) {
        if (current(finished.status().copy(), finished.instance()) == null) {
            return false;
        }
        forget(finished.status().copy());
        return true;
    }

    /** Returns whether the copy was removed, because its supervisor ended without having finished. */
    boolean removeFailed(InstanceTerminated terminated) {
        if (current(terminated.copy(), terminated.instance()) == null) {
            return false;
        }
        agent.getLog().error("The supervisor of {} failed", terminated.copy());
        forget(terminated.copy());
        return true;
    }

    /** An owner that was not closed has failed, and its process has ended. Its instances restart like those that failed. */
    void onRoleHostTerminated(RoleHosts.Terminated terminated) {
        if (roleHosts.forget(terminated)) {
            agent.getLog().error("The owner of the role host of {} failed", terminated.role());
            all().filter(instance -> terminated.role().hosts(instance.spec()))
                    .forEach(instance -> agent.stop(instance.instance()));
        }
    }

    private void forget(CopyId copy) {
        running.remove(copy);
        onChange.run();
        answerWaiting();
    }

    /** Answers as soon as no copy matches, which may be at once. */
    void answerWhenStopped(ActorRef<Done> replyTo, Predicate<InstanceSpec> awaited) {
        waiting.put(replyTo, awaited);
        answerWaiting();
    }

    private void answerWaiting() {
        Map.copyOf(waiting).forEach((replyTo, awaited) -> {
            if (all().map(Running::spec).noneMatch(awaited)) {
                waiting.remove(replyTo);
                replyTo.tell(Done.getInstance());
            }
        });
    }

    private Running current(CopyId copy, ActorRef<RoleInstance.Command> instance) {
        Running held = running.get(copy);
        return held != null && held.instance().equals(instance) ? held : null;
    }
}
