package io.lazuli.systemtest.entities;

import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityRole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Its keys block, and ignore interrupts, until the file exists that the setting {@code released} names. */
public final class BlockingRole implements EntityRole<BlockingRole.Command> {

    public sealed interface Command {}

    /** @param others so many further keys are told to block */
    public record Block(int others) implements Command {}

    public record Ping() implements Command {}

    @Override
    public Behavior<Command> behavior(EntityContext<Command> context) {
        return Behaviors.receiveMessage(command -> {
            if (command instanceof Block block) {
                for (int i = 0; i < block.others(); i++) {
                    context.instance().entity(context.instance().role(), "other-" + i).tell(new Block(0));
                }
                awaitRelease(Path.of(context.instance().setting("released")));
            }
            return Behaviors.same();
        });
    }

    private static void awaitRelease(Path released) {
        while (!Files.exists(released)) {
            Thread.interrupted();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }
}
