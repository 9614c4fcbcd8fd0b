package io.lazuli.host.agent;

import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.place.NameFiles;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol.ReadLog;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads logs and purges the files of deployments for a {@link NodeAgent}, off the actor's thread. */
final class HostFileRequests {

    private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);

    private final InstanceLogs logs;
    private final NameFiles files;
    private final Executor blocking;

    HostFileRequests(InstanceLogs logs, NameFiles files, Executor blocking) {
        this.logs = logs;
        this.files = files;
        this.blocking = blocking;
    }

    void onReadLog(ReadLog read) {
        blocking.execute(() -> read.replyTo().tell(hasTenure(read) ? logs.read(read.key(), read.offset(), read.maxBytes())
                : new NodeAgentProtocol.LogPage(read.key(), Math.max(0, read.offset()), "")));
    }

    private boolean hasTenure(ReadLog read) {
        try {
            return InstanceKey.isName(read.key().deployment()) && files.tenureOf(read.key().deployment()) == read.tenure();
        } catch (IOException e) {
            LOG.warn("Cannot tell whose the logs of {} are: {}", read.key().deployment(), e.toString());
            return false;
        }
    }

    void onPurge(NodeAgentProtocol.Purge purge) {
        blocking.execute(() -> {
            try {
                files.purge(purge.deployment(), purge.tenure());
                purge.replyTo().tell(Done.getInstance());
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("The files of the purged deployment {} are not deleted yet: {}", purge.deployment(), e.toString());
            }
        });
    }
}
