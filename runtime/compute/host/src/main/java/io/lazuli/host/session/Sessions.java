package io.lazuli.host.session;

import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;

/** Opens the sessions of one node. Any thread; no method blocks. A refusal is a failure of {@link Session#started}. */
public interface Sessions {

    /** For the agent of this node. The answer holds as long as that agent lives. */
    record Get(SystemCalls calls, ActorRef<Sessions> replyTo) implements NodeAgentProtocol.LocalCommand {}

    /**
     * Runs a command beside an instance.
     *
     * @param meant says which copies the caller means and may enter. The newest of them is taken
     */
    Session exec(InstanceKey key, Predicate<InstanceSpec> meant, List<String> command, Optional<Terminal> terminal);

    /**
     * Lets an interactive run start its command. The session waits until it is closed, also for the run's order.
     *
     * @param project whose share of the node's sessions it takes; empty for a caller with a right on the whole cloud
     */
    Session attach(CopyId run, String project, Optional<Terminal> terminal);
}
