package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.controller.Controller.Command;
import io.lazuli.fabric.controller.Controller.DrainStored;
import io.lazuli.fabric.controller.Controller.SetDrained;
import io.lazuli.fabric.controller.ControllerReply.Acknowledged;
import io.lazuli.fabric.controller.ControllerReply.Refused;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Drains and resumes nodes. A change takes effect when the {@link Directory} has stored it. A part of the controller's actor. */
final class NodeDrains {

    private final ActorContext<Command> context;
    private final Duration askTimeout;
    private final Fleet fleet;
    private final ActorRef<Directory.Command> directory;
    private long askedSequence;
    /** The directory answers in order, but Pekko pipes the answers through a thread pool, where they can overtake each other. */
    private long appliedSequence;

    NodeDrains(ActorContext<Command> context, Duration askTimeout, Fleet fleet, ActorRef<Directory.Command> directory) {
        this.context = context;
        this.askTimeout = askTimeout;
        this.fleet = fleet;
        this.directory = directory;
    }

    void onSetDrained(SetDrained request) {
        if (request.drained() && fleet.isNeeded(request.node())) {
            request.replyTo().tell(new Refused(FabricErrorCode.NODE_NEEDED,
                    "no other node can take the instances of " + request.node().value() + "; start or resume one first"));
        } else {
            long sequence = ++askedSequence;
            context.ask(
                    DirectoryState.class, directory, askTimeout,
                    replyTo -> new Directory.SetDrained(request.node(), request.drained(), replyTo),
                    (state, failure) -> new DrainStored(sequence, Optional.ofNullable(state), request.replyTo()));
        }
    }

    void onDrainStored(DrainStored stored) {
        if (stored.state().isPresent() && stored.sequence() > appliedSequence) {
            appliedSequence = stored.sequence();
            fleet.drained(stored.state().get().drainedNodes());
        }
        stored.replyTo().tell(stored.state().isPresent() ? new Acknowledged()
                : new Refused(FabricErrorCode.UNAVAILABLE, "the fabric controller cannot store that at this moment; try again"));
    }
}
