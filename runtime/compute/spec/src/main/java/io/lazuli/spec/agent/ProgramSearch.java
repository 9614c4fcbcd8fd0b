package io.lazuli.spec.agent;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * How a deploy learns whether the nodes have the programs that a package needs. One agent reads the package, and then all look
 * at their machines. So only one node fetches a package that may be refused. From format level 12 on.
 */
public final class ProgramSearch {

    private ProgramSearch() {}

    /** What an agent is asked. One that cannot tell does not answer. */
    public sealed interface Request extends NodeAgentProtocol.Command permits ReadNeeds, FindMissing {}

    /** @param searchPath the role's setting {@code PATH}; empty if it has none */
    public record Program(String role, List<String> command, String searchPath) implements WireMessage {}

    /**
     * @param program a name to search for, or an absolute path
     * @param certain whether the role cannot start without it
     */
    public record Need(String role, String program, String searchPath, boolean certain) implements WireMessage {}

    public record ReadNeeds(String packageDigest, List<Program> programs, ActorRef<Needs> replyTo) implements Request {}

    /** @param folder whether it is the package of a folder */
    public record Needs(boolean folder, List<Need> needs) implements WireMessage {}

    /** @param sandbox whether only those programs count that a sandbox shows */
    public record FindMissing(List<Need> needs, boolean sandbox, ActorRef<Missing> replyTo) implements Request {}

    public record Missing(NodeId node, List<Need> needs) implements WireMessage {}
}
