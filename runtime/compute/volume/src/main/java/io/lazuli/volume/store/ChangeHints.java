package io.lazuli.volume.store;

import io.lazuli.spec.instance.InstanceKey;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** Tells all nodes which instance's volumes have changed, so that none has to poll quickly. A hint may be lost. Any thread. */
public final class ChangeHints {

    private static final ServiceKey<String> KEY = ServiceKey.create(String.class, "volume-changes");

    private final List<Consumer<InstanceKey>> listeners = new CopyOnWriteArrayList<>();
    private volatile List<ActorRef<String>> otherNodes = List.of();

    /** Without this actor the hints stay on their node. */
    public Behavior<Object> receiver() {
        return Behaviors.setup(context -> {
            ActorRef<String> self = context.getSelf().narrow();
            context.getSystem().receptionist().tell(Receptionist.register(KEY, self));
            // The receptionist fails if it has to watch one reference both as a service and as a subscriber.
            ActorRef<Receptionist.Listing> listings = context.messageAdapter(Receptionist.Listing.class, listing -> listing);
            context.getSystem().receptionist().tell(Receptionist.subscribe(KEY, listings));
            return Behaviors.receive(Object.class).onMessage(String.class, instance -> {
                deliver(InstanceKey.parse(instance));
                return Behaviors.same();
            }).onMessage(Receptionist.Listing.class, listing -> {
                otherNodes = listing.getServiceInstances(KEY).stream().filter(node -> !node.equals(self)).toList();
                return Behaviors.same();
            }).build();
        });
    }

    Runnable subscribe(Consumer<InstanceKey> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    void publish(InstanceKey instance) {
        otherNodes.forEach(node -> node.tell(instance.toString()));
        deliver(instance);
    }

    private void deliver(InstanceKey instance) {
        listeners.forEach(listener -> listener.accept(instance));
    }
}
