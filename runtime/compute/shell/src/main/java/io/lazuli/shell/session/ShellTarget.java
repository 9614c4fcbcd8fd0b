package io.lazuli.shell.session;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Address;

/** What an edge node connects a client to. No method blocks. */
public interface ShellTarget {

    sealed interface State {}

    record Placed(Address node, ShellRequest request) implements State {}

    /** @param reason for people; may be empty */
    record Pending(String reason) implements State {}

    record Ended(String problem) implements State {}

    /** It is polled until the command has started. */
    CompletionStage<State> state();

    /** The shell has ended before its command was known to have started. */
    default void abandon() {}
}
