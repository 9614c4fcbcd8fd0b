package io.lazuli.host.room;

import io.lazuli.kernel.Clock;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Samples {@link NodeResources} periodically, and removes the cgroups when it stops. It blocks. */
public final class ResourceSampler {

    /** Its only message, which it sends itself. */
    public enum Tick { SAMPLE }

    private ResourceSampler() {}

    public static Behavior<Tick> create(NodeResources nodeResources) {
        return Behaviors.supervise(Behaviors.<Tick>withTimers(timers -> {
            timers.startSingleTimer(Tick.SAMPLE, nodeResources.interval());
            return Behaviors.receive(Tick.class).onAnyMessage(tick -> {
                timers.startSingleTimer(Tick.SAMPLE, nodeResources.sample(Clock.system().nanos()));
                return Behaviors.same();
            }).onSignal(PostStop.class, signal -> {
                nodeResources.vacate();
                return Behaviors.same();
            }).build();
        })).onFailure(SupervisorStrategy.restart());
    }
}
