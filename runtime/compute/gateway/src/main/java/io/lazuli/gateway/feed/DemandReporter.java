package io.lazuli.gateway.feed;

import io.lazuli.gateway.Gateway;
import io.lazuli.gateway.RoleLoad;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.web.GatewayDemand;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.Receptionist;

/** Tells the scaler what a gateway has counted: when it asks, and when a role begins to hold requests. */
public final class DemandReporter extends AbstractBehavior<DemandReporter.Command> {

    public sealed interface Command {}

    private record Asked(ActorRef<GatewayDemand.Report> replyTo) implements Command {}

    private enum Holding implements Command { BEGINS }

    private final Gateway gateway;
    private final NodeId node;
    /** Keeps event loops from filling the mailbox. */
    private final AtomicBoolean holdingTold = new AtomicBoolean();
    /** The roles that were reported to hold requests since the last question. Each causes one report at most. */
    private final Set<String> knownToHold = new HashSet<>();
    /** Null until somebody has asked. */
    private ActorRef<GatewayDemand.Report> lastAsker;

    /** It registers under {@link GatewayDemand#KEY}. */
    public static Behavior<Command> create(Gateway gateway, NodeId node) {
        return Behaviors.setup(context -> new DemandReporter(context, gateway, node));
    }

    private DemandReporter(ActorContext<Command> context, Gateway gateway, NodeId node) {
        super(context);
        this.gateway = gateway;
        this.node = node;
        ActorRef<Command> self = context.getSelf();
        gateway.onHolding(() -> {
            if (holdingTold.compareAndSet(false, true)) {
                self.tell(Holding.BEGINS);
            }
        });
        ActorRef<GatewayDemand.Ask> questions = context.spawnAnonymous(Behaviors.<GatewayDemand.Ask>receiveMessage(ask -> {
            self.tell(new Asked(ask.replyTo()));
            return Behaviors.same();
        }));
        context.getSystem().receptionist().tell(Receptionist.register(GatewayDemand.KEY, questions));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Asked asked -> {
                lastAsker = asked.replyTo();
                knownToHold.clear();
                report(true);
            }
            case Holding begins -> {
                holdingTold.set(false);
                if (lastAsker != null) {
                    report(false);
                }
            }
        }
        return this;
    }

    private void report(boolean asked) {
        List<GatewayDemand.RoleRequests> roles = gateway.loads().stream().map(RoleLoad::requests).toList();
        boolean news = knownToHold.addAll(
                roles.stream().filter(role -> role.held() > 0).map(role -> role.deployment() + "/" + role.role()).toList());
        if (asked || news) {
            lastAsker.tell(new GatewayDemand.Report(node, roles));
        }
    }
}
