package io.lazuli.host.disk;

import io.lazuli.host.FilledDisk;
import io.lazuli.host.HostSettings;
import io.lazuli.host.job.NodeJobs;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeAgentProtocol.Command;
import io.lazuli.spec.agent.NodeAgentProtocol.LocalCommand;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * The copies that a node agent keeps stopped because their role has filled the disk. Part of the agent. A full disk may keep the
 * cloud from storing anything, so the node holds a copy at once, and asks the cloud to bar it until that succeeds. The hold and
 * its warning end when the copy is neither barred nor assigned here, as after a restart, an update or a removal.
 */
public final class DiskHolds {

    /** So many looks at the disk pass between two questions about a held copy. */
    private static final int LOOKS_PER_QUESTION = 5;

    /** For {@link #hear}. */
    public sealed interface Message extends LocalCommand {}

    private record Filled(FileOwner owner) implements Message {}

    private record Ask(CopyId copy) implements Message {}

    private record Answered(CopyId copy, boolean barred, Optional<Throwable> failure) implements Message {}

    private record Hold(FileOwner owner, FilledDisk filled) {}

    private final ActorContext<Command> agent;
    private final NodeId node;
    private final HostSettings settings;
    private final DiskNeeds needs;
    private final NodeJobs jobs;
    private final RoleFiles files;
    private final Map<CopyId, Hold> holds = new TreeMap<>();

    /** Starts the watch as a child of the agent. It also limits the logs of roles in the node's directory {@code logs}. */
    public DiskHolds(ActorContext<Command> agent, NodeId node, HostSettings settings, RoleFiles files, Path logs, DiskNeeds needs,
            NodeJobs jobs) {
        this.agent = agent;
        this.node = node;
        this.settings = settings;
        this.needs = needs;
        this.jobs = jobs;
        this.files = files;
        ActorRef<Command> self = agent.getSelf();
        agent.spawn(DiskWatch.create(needs, node, files, logs, interval(), owner -> self.tell(new Filled(owner))), "disk",
                DispatcherSelector.blocking());
    }

    /** Returns whether more copies may be held now. */
    public boolean hear(Message message, List<InstanceSpec> assigned) {
        switch (message) {
            case Filled(FileOwner owner) -> {
                jobs.fail(owner::includes, "its files filled the disk of " + node);
                assigned.stream().filter(owner::includes).filter(spec -> !isHeld(spec)).forEach(spec -> {
                    holds.put(spec.copy(), new Hold(owner, new FilledDisk(spec.copy(), node, Clock.system().epochMillis())));
                    ask(spec.copy());
                });
                warn(owner);
            }
            case Ask(CopyId copy) -> ask(copy);
            case Answered(CopyId copy, boolean barred, Optional<Throwable> failure) -> {
                failure.ifPresent(cause -> agent.getLog().warn("The cloud has not barred {} yet: {}", copy, cause.toString()));
                if (barred || failure.isPresent() || assigned.stream().map(InstanceSpec::copy).anyMatch(copy::equals)) {
                    agent.scheduleOnce(interval().multipliedBy(LOOKS_PER_QUESTION), agent.getSelf(), new Ask(copy));
                } else {
                    warn(holds.remove(copy).owner());
                }
            }
        }
        return message instanceof Filled;
    }

    public boolean isHeld(InstanceSpec spec) {
        return holds.containsKey(spec.copy());
    }

    /** Of a held copy whose code has ended. */
    public InstanceStatus status(InstanceSpec spec) {
        long sinceMillis = holds.get(spec.copy()).filled().atMillis();
        return new InstanceStatus(spec.key(), spec.generation(), InstanceState.FAILED, 0, sinceMillis,
                FilledDisk.reason(node.value()), 0, 0, settings.restart().failedAfter());
    }

    /** One question about a copy is under way or scheduled as long as it is held. */
    private void ask(CopyId copy) {
        agent.pipeToSelf(needs.bar().apply(holds.get(copy).filled()), (barred, failure) ->
                new Answered(copy, failure == null && barred, Optional.ofNullable(failure).map(Failures::cause)));
    }

    private void warn(FileOwner owner) {
        String cause = "role-stopped " + owner;
        List<InstanceKey> keys = holds.values().stream().filter(hold -> hold.owner().equals(owner))
                .map(hold -> hold.filled().copy().key()).toList();
        if (keys.isEmpty()) {
            needs.warnings().clear(cause);
            return;
        }
        String roles = keys.stream().map(key -> key.deployment() + "/" + key.role()).distinct().collect(Collectors.joining(", "));
        needs.warnings().raise(cause, "the instances of " + roles + " on " + node + " are stopped, because their files in "
                + files.placeOf(owner) + " filled its disk; "
                + (owner.isShared() ? "delete these files, " : "")
                + "correct the role and deploy it, or start each again, as with 'lazuli restart " + keys.getFirst() + "'");
    }

    private Duration interval() {
        return Duration.ofMillis(settings.diskCheckIntervalMillis());
    }
}
