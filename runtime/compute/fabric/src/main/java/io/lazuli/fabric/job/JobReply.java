package io.lazuli.fabric.job;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.JobService;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.agent.LogTail;
import io.lazuli.spec.agent.NodeAgentProtocol;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The answer to a {@link JobRequest}. What it tells is stored. */
public sealed interface JobReply extends WireMessage {

    /**
     * A run, and where its log is.
     *
     * @param agent of its node, if that is reachable; knows the log by the generation
     */
    record Found(JobService.RunInfo run, LogTail log, long generation, Optional<ActorRef<NodeAgentProtocol.Command>> agent)
            implements JobReply {}

    /** The answer to {@link JobRequest.ListJobs}. */
    record Listed(JobService.JobList list) implements JobReply {}

    /** Nothing has changed. */
    record Refused(FabricErrorCode code, String message) implements JobReply {}
}
