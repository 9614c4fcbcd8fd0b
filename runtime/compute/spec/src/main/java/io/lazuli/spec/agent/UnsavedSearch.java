package io.lazuli.spec.agent;

import io.lazuli.kernel.ReleasedKeys;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** How an update learns which files its programs would lose. From format level 25 on. */
public final class UnsavedSearch {

    public static final ServiceKey<Request> SERVICE_KEY =
            ReleasedKeys.of("io.lazuli.host.unsaved.UnsavedSearch$Request", "unsaved-files");

    private UnsavedSearch() {}

    /** @param nextVolumes those of its successor */
    public record Replaced(InstanceKey key, long generation, List<VolumeMount> nextVolumes) implements WireMessage {}

    public record Request(List<Replaced> copies, ActorRef<Reply> replyTo) implements WireMessage {}

    /**
     * @param complete false if a limit or an error has hidden a part of its files
     * @param filesAtVolumes the paths of its successor's new volumes at which it has written a file
     * @param unsupported whether its node can never search. Such a finding is empty and complete, so that nobody is warned
     */
    public record Finding(
            InstanceKey key, List<UnsavedPath> paths, boolean complete, List<String> filesAtVolumes, boolean unsupported)
            implements WireMessage {

        public Finding(InstanceKey key, List<UnsavedPath> paths, boolean complete) {
            this(key, paths, complete, List.of(), false);
        }
    }

    /** It has a finding for each of the copies that the node runs. */
    public record Reply(List<Finding> findings) implements WireMessage {}
}
