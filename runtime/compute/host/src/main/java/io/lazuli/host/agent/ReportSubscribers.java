package io.lazuli.host.agent;

import io.lazuli.spec.agent.NodeAgentProtocol.Command;
import io.lazuli.spec.agent.NodeAgentProtocol.LocalCommand;
import io.lazuli.spec.agent.NodeReport;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The subscribers to a node's reports, and the timer that batches changes for them. Part of a {@link NodeAgent}. */
final class ReportSubscribers {

    static final int MAX_SUBSCRIBERS = 64;

    record SubscriberGone(ActorRef<NodeReport> subscriber) implements LocalCommand {}

    record ReportNow() implements LocalCommand {}

    private final ActorContext<Command> agent;
    private final TimerScheduler<Command> timers;
    private final Duration reportDelay;
    private final Set<ActorRef<NodeReport>> subscribers = new LinkedHashSet<>();

    ReportSubscribers(ActorContext<Command> agent, TimerScheduler<Command> timers, Duration reportDelay) {
        this.agent = agent;
        this.timers = timers;
        this.reportDelay = reportDelay;
    }

    void add(ActorRef<NodeReport> subscriber) {
        boolean known = subscribers.contains(subscriber);
        if (!known && subscribers.size() < MAX_SUBSCRIBERS) {
            subscribers.add(subscriber);
            agent.watchWith(subscriber, new SubscriberGone(subscriber));
        } else if (!known) {
            agent.getLog().warn("More than {} subscribers; {} gets one report only", MAX_SUBSCRIBERS, subscriber);
        }
    }

    void onSubscriberGone(SubscriberGone gone) {
        subscribers.remove(gone.subscriber());
    }

    void reportSoon() {
        if (!timers.isTimerActive(ReportNow.class)) {
            timers.startSingleTimer(ReportNow.class, new ReportNow(), reportDelay);
        }
    }

    void send(NodeReport report) {
        subscribers.forEach(subscriber -> subscriber.tell(report));
    }
}
