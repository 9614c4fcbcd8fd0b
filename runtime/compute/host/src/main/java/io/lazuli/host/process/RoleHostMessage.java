package io.lazuli.host.process;

import io.lazuli.host.HostSettings.QueueSettings;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.spec.agent.NodeAgentProtocol.PeerInfo;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.StorageAccess;
import java.nio.file.Path;
import java.util.List;

/**
 * What a node and a role host tell each other, one JSON object a line: the role host reads its standard input and writes
 * its standard output. Only these two speak it, and both are of the same build, so it has no versions. {@link RoleHostLine}
 * writes and reads it.
 */
sealed interface RoleHostMessage {

    /** What the node says. */
    sealed interface ToRoleHost extends RoleHostMessage {}

    /** What the role host says. */
    sealed interface FromRoleHost extends RoleHostMessage {}

    /**
     * The first message, once.
     *
     * @param nodePid whose death ends the role host; {@link #SANDBOXED} if it cannot see its node
     * @param relaysLogs whether it sends {@link Logged} and writes no log itself
     */
    record Configure(
            long nodePid, Path logDirectory, long logMaxBytes, long heartbeatIntervalMillis, StorageAccess access,
            QueueSettings queue, boolean relaysLogs) implements ToRoleHost {

        static final long SANDBOXED = 0;

        Configure(
                long nodePid, Path logDirectory, long logMaxBytes, long heartbeatIntervalMillis, StorageAccess access,
                QueueSettings queue) {
            this(nodePid, logDirectory, logMaxBytes, heartbeatIntervalMillis, access, queue, false);
        }
    }

    /** A record for the log of the instance with this index. */
    record Logged(int index, String level, String text) implements RoleHostMessage {}

    record StartCode(CodeSpec code) implements ToRoleHost {}

    record StopCode(InstanceKey key, long run) implements ToRoleHost {}

    /** Gives one run up. */
    record EndCode(InstanceKey key, long run) implements ToRoleHost {}

    record Peers(List<PeerInfo> peers) implements ToRoleHost {
        public Peers {
            peers = List.copyOf(peers);
        }
    }

    /** The answer to Configure. */
    record Up() implements FromRoleHost {}

    record Heartbeat() implements FromRoleHost {}

    record CodeReady(InstanceKey key, long run) implements FromRoleHost {}

    record CodeProblem(InstanceKey key, long run, String error) implements FromRoleHost {}

    record CodeBlocked(InstanceKey key, long run, String keys) implements FromRoleHost {}

    record CodeHung(InstanceKey key, long run) implements FromRoleHost {}

    /** @param error empty if it was asked to stop @param givenUp whether it may run on until the role host ends */
    record CodeEnded(InstanceKey key, long run, String error, boolean givenUp, int exitCode) implements FromRoleHost {}
}
