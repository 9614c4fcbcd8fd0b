package io.lazuli.samples.cart;

import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityRole;
import java.time.Instant;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;

/** One shopping cart for each key. These are its commands. What their constructors throw is status 400 for the sender. */
public final class Cart implements EntityRole<Cart.Command> {

    static final int MAX_TEXT_CHARS = 64;
    static final int MAX_COUNT = 999;

    public sealed interface Command {}

    /** Is counted once, however often it is sent with the same id. */
    public sealed interface Change extends Command {
        /** Made by the sender. Null if it will not repeat the command. */
        String id();

        ActorRef<StatusReply<Content>> replyTo();
    }

    public record Add(String id, String item, int count, ActorRef<StatusReply<Content>> replyTo) implements Change {
        public Add {
            checkId(id);
            checkLine(item, count);
        }
    }

    public record Remove(String id, String item, int count, ActorRef<StatusReply<Content>> replyTo) implements Change {
        public Remove {
            checkId(id);
            checkLine(item, count);
        }
    }

    /** Locks the cart until it is paid, or the time for that is over. */
    public record CheckOut(String id, ActorRef<StatusReply<Content>> replyTo) implements Change {
        public CheckOut {
            checkId(id);
        }
    }

    /** Empties the cart for the next order. */
    public record Pay(String id, ActorRef<StatusReply<Content>> replyTo) implements Change {
        public Pay {
            checkId(id);
        }
    }

    public record Get(ActorRef<Content> replyTo) implements Command {}

    /** The reminder. Its time tells which checkout it belongs to. */
    record PaymentDue(Instant payBy) implements Command {}

    public enum Status { OPEN, CHECKED_OUT, PAID, EXPIRED }

    /** @param payBy null unless the cart is checked out */
    public record Content(Map<String, Integer> items, Status status, Instant payBy) {}

    @Override
    public Behavior<Command> behavior(EntityContext<Command> context) {
        return new CartBehavior(context);
    }

    private static void checkId(String id) {
        if (id != null) {
            checkText("id", id);
        }
    }

    private static void checkLine(String item, int count) {
        checkText("item", item);
        if (count < 1 || count > MAX_COUNT) {
            throw new IllegalArgumentException("\"count\" must be 1 to " + MAX_COUNT);
        }
    }

    private static void checkText(String name, String text) {
        if (text == null || text.isBlank() || text.length() > MAX_TEXT_CHARS) {
            throw new IllegalArgumentException("\"" + name + "\" must have 1 to " + MAX_TEXT_CHARS + " characters");
        }
    }
}
