package io.lazuli.host.process;

import io.lazuli.host.HostSettings;
import io.lazuli.host.code.CodeEvent;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.code.Errors;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.room.NodeResources;
import io.lazuli.spec.agent.NodeAgentProtocol.PeerInfo;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Owns the role-host process of one role on this node: started when the first instance wants to run, ended when the
 * role has no instances here any more, killed when it gives no sign of life.
 *
 * <pre>
 *         StartCode            Up                    exited, for whatever reason: every instance in it hears Ended
 *  NONE ───────────▶ STARTING ────▶ UP ─────────────────────────────────────────────────────────────────────────▶ NONE
 *                       └── no Up within start-timeout, or no heartbeat for heartbeat-timeout: killed ──▲
 * </pre>
 *
 * <p>There is no back-off here: a process is only started for an instance, and each instance has its own. Heartbeats are
 * missed by count, not by the clock, so that a node that was itself stopped for a while kills nobody when it goes on.
 */
public final class RoleHost extends AbstractBehavior<RoleHost.Command> {

    public sealed interface Command {}

    /** Runs code in the process, which is started if there is none; events go to {@code replyTo}. */
    public record StartCode(CodeSpec code, ActorRef<CodeEvent> replyTo) implements Command {}

    public record StopCode(InstanceKey key, long run) implements Command {}

    /** Makes an end of an instance that does not stop, which only ending the whole process can. */
    public record EndCode(InstanceKey key, long run) implements Command {}

    /** @param heapMib for the next process that is started */
    public record Resize(int heapMib) implements Command {}

    public record SetPeers(List<PeerInfo> peers) implements Command {
        public SetPeers {
            peers = List.copyOf(peers);
        }
    }

    /** Ends the process, in which no instance is left, and this actor. */
    public record Close() implements Command {}

    private record Started(int number, long pid) implements Command {}

    private record Said(int number, RoleHostMessage.FromRoleHost message) implements Command {}

    private record Exited(int number, String why, int exitCode, boolean crashed) implements Command {}

    private record Watch(int number) implements Command {}

    private record StartTimeout(int number) implements Command {}

    /** What this node's role hosts have in common. @param workDirectory holds one working directory per deployment */
    public record Surroundings(
            HostSettings settings, StorageAccess access, InstanceLogs logs, Path logDirectory, Path workDirectory, NodeResources room) {}

    private record Hosted(long run, ActorRef<CodeEvent> replyTo, boolean stopping) {}

    private static final long NO_PID = 0;

    private final String deployment;
    private final String role;
    private final Surroundings surroundings;
    private final TimerScheduler<Command> timers;
    private final Map<InstanceKey, Hosted> hosted = new HashMap<>();
    /** What came while the process was being killed waits for the next one. */
    private final Map<InstanceKey, StartCode> waiting = new HashMap<>();
    private List<PeerInfo> peers = List.of();
    private int heapMib;
    /** Null while there is none. */
    private RoleHostProcess process;
    private int processNumber;
    private long pid = NO_PID;
    private boolean up;
    private boolean heartbeat;
    private int missedHeartbeats;

    private RoleHost(
            ActorContext<Command> context, TimerScheduler<Command> timers, String deployment, String role, int heapMib,
            Surroundings surroundings) {
        super(context);
        this.timers = timers;
        this.deployment = deployment;
        this.role = role;
        this.heapMib = heapMib;
        this.surroundings = surroundings;
    }

    public static Behavior<Command> create(String deployment, String role, int heapMib, Surroundings surroundings) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new RoleHost(context, timers, deployment, role, heapMib, surroundings)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> {
                    if (process != null) {
                        process.kill("the role host is not needed any more");
                    }
                    return this;
                })
                .build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case StartCode start -> start(start);
            case StopCode stop -> {
                stopWaiting(stop.key());
                if (hosts(stop.key(), stop.run())) {
                    hosted.put(stop.key(), new Hosted(stop.run(), hosted.get(stop.key()).replyTo(), true));
                    process.tell(new RoleHostMessage.StopCode(stop.key(), stop.run()));
                }
            }
            case EndCode end -> {
                stopWaiting(end.key());
                if (hosts(end.key(), end.run())) {
                    hosted.remove(end.key());
                    killFor(end.key());
                }
            }
            case Resize resize -> heapMib = resize.heapMib();
            case SetPeers set -> {
                peers = set.peers();
                if (process != null) {
                    process.tell(new RoleHostMessage.Peers(peers));
                }
            }
            case Close close -> {
                return Behaviors.stopped();
            }
            case Started started when started.number() == processNumber -> {
                pid = started.pid();
                hosted.values().forEach(instance -> instance.replyTo().tell(new CodeEvent.Placed(instance.run(), pid)));
            }
            case Said said when said.number() == processNumber -> hear(said.message());
            case Exited exited when exited.number() == processNumber -> exited(exited);
            case Watch watch when watch.number() == processNumber -> watch();
            case StartTimeout timeout when timeout.number() == processNumber -> {
                if (!up && process != null) {
                    process.kill("the role host did not start within " + surroundings.settings().roleHost().startTimeoutMillis() + " ms");
                }
            }
            case Started old -> { }
            case Said old -> { }
            case Exited old -> { }
            case Watch old -> { }
            case StartTimeout old -> { }
        }
        return this;
    }

    private void start(StartCode start) {
        if (process == null) {
            startProcess(start.code());
        } else if (process.isKilled()) {
            waiting.put(start.code().key(), start);
            return;
        }
        hosted.put(start.code().key(), new Hosted(start.code().run(), start.replyTo(), false));
        if (pid != NO_PID) {
            start.replyTo().tell(new CodeEvent.Placed(start.code().run(), pid));
        }
        if (!up || missedHeartbeats > 0) {
            start.replyTo().tell(new CodeEvent.HostSilent(start.code().run(), true));
        }
        process.hide(start.code().grant().maskWithoutPass());
        if (relaysLogs(start.code())) {
            process.relay(start.code().key(), surroundings.logs().of(start.code().key()).masking(start.code().mask()));
        }
        process.serve(start.code().place().port());
        process.allow(limits(start.code(), hosted.size()));
        process.tell(new RoleHostMessage.StartCode(start.code()));
    }

    /** The sum of its instances, which are all of one generation of the role. */
    private static Resources limits(CodeSpec code, int instances) {
        Resources each = code.options().sizing().resources();
        return new Resources(each.memoryMib() * instances, each.cpuMillicores() * instances);
    }

    /** Code in a sandbox must not write a file that the node reads. Secrets are hidden on the way. */
    private static boolean relaysLogs(CodeSpec code) {
        return code.grant().sandboxes().isPresent() || !code.grant().secretValues().isEmpty()
                || code.grant().identity().pass().isPresent();
    }

    private void stopWaiting(InstanceKey key) {
        StartCode start = waiting.remove(key);
        if (start != null) {
            start.replyTo().tell(new CodeEvent.Ended(start.code().run(), ""));
        }
    }

    private void startProcess(CodeSpec code) {
        HostSettings settings = surroundings.settings();
        int number = ++processNumber;
        pid = NO_PID;
        up = false;
        heartbeat = false;
        missedHeartbeats = 0;
        ActorRef<Command> self = getContext().getSelf();
        InstanceLog log = surroundings.logs().ofRoleHost(deployment, role).masking(code.mask());
        List<String> command = RoleHostCommandLine.of(settings.roleHost(), heapMib, code.kind(), code.hasOwnActorSystem());
        process = RoleHostProcess.start(
                new RoleHostLaunch(command, settings.environment(), surroundings.workDirectory().resolve(deployment), code),
                surroundings.room().admit(code.key(), code.options().sizing().resources()),
                log, code.kind() == RoleKind.JOB ? surroundings.logs().of(code.key()).masking(code.mask()) : log,
                new RoleHostExit(code.memoryMib(), heapMib),
                new RoleHostProcess.Listener() {
                    @Override
                    public void started(long pid) {
                        self.tell(new Started(number, pid));
                    }

                    @Override
                    public void said(RoleHostMessage.FromRoleHost message) {
                        self.tell(new Said(number, message));
                    }

                    @Override
                    public void exited(String why, int exitCode, boolean crashed) {
                        self.tell(new Exited(number, why, exitCode, crashed));
                    }
                });
        process.tell(new RoleHostMessage.Configure(
                code.grant().sandboxes().isPresent() ? RoleHostMessage.Configure.SANDBOXED : ProcessHandle.current().pid(),
                surroundings.logDirectory(), settings.logMaxBytes(), settings.roleHost().heartbeatIntervalMillis(),
                code.grant().storage().orElse(surroundings.access()), settings.queue(), relaysLogs(code)));
        process.tell(new RoleHostMessage.Peers(peers));
        timers.startSingleTimer(StartTimeout.class, new StartTimeout(number), Duration.ofMillis(settings.roleHost().startTimeoutMillis()));
        timers.startTimerWithFixedDelay(Watch.class, new Watch(number), Duration.ofMillis(settings.roleHost().heartbeatIntervalMillis()));
    }

    private void hear(RoleHostMessage.FromRoleHost message) {
        switch (message) {
            case RoleHostMessage.Up isUp -> {
                up = true;
                tellSilent(false);
                timers.cancel(StartTimeout.class);
            }
            case RoleHostMessage.Heartbeat beat -> {
                heartbeat = true;
                if (missedHeartbeats > 0) {
                    missedHeartbeats = 0;
                    tellSilent(false);
                }
            }
            case RoleHostMessage.CodeHung hung -> {
                if (hosts(hung.key(), hung.run())) {
                    hosted.get(hung.key()).replyTo().tell(new CodeEvent.Hung(hung.run()));
                }
            }
            case RoleHostMessage.CodeProblem problem -> {
                if (hosts(problem.key(), problem.run())) {
                    hosted.get(problem.key()).replyTo().tell(new CodeEvent.Problem(problem.run(), shown(problem.error())));
                }
            }
            case RoleHostMessage.CodeBlocked blocked -> {
                if (hosts(blocked.key(), blocked.run())) {
                    hosted.get(blocked.key()).replyTo().tell(new CodeEvent.Blocked(blocked.run(), shown(blocked.keys())));
                }
            }
            case RoleHostMessage.CodeReady ready -> {
                if (hosts(ready.key(), ready.run())) {
                    hosted.get(ready.key()).replyTo().tell(new CodeEvent.Ready(ready.run()));
                }
            }
            case RoleHostMessage.CodeEnded ended -> {
                if (ended.givenUp() && hosts(ended.key(), ended.run())) {
                    if (ended.error().equals(Errors.GIVEN_UP)) {
                        killFor(ended.key());
                    } else {
                        process.kill("instance " + ended.key() + " has ended its role host: " + shown(ended.error()));
                    }
                } else if (hosts(ended.key(), ended.run())) {
                    hosted.remove(ended.key()).replyTo()
                            .tell(new CodeEvent.Ended(ended.run(), shown(ended.error()), ended.exitCode()));
                }
            }
        }
    }

    private String shown(String error) {
        return Errors.cut(process.mask().apply(error));
    }

    /** What still runs of the instance ends with the process; what is hosted hears of it then, and not before. */
    private void killFor(InstanceKey key) {
        process.kill("instance " + key + " did not stop in time; its role host was ended");
    }

    private void watch() {
        if (!up) {
            return;
        }
        missedHeartbeats = heartbeat ? 0 : missedHeartbeats + 1;
        heartbeat = false;
        if (missedHeartbeats == 1) {
            tellSilent(true);
        }
        long timeoutMillis = surroundings.settings().roleHost().heartbeatTimeoutMillis();
        if (missedHeartbeats * surroundings.settings().roleHost().heartbeatIntervalMillis() >= timeoutMillis) {
            process.killAsHung("the role host gave no sign of life for " + timeoutMillis + " ms");
        }
    }

    private void tellSilent(boolean silent) {
        hosted.values().forEach(instance -> instance.replyTo().tell(new CodeEvent.HostSilent(instance.run(), silent)));
    }

    private void exited(Exited exit) {
        String why = exit.why();
        process = null;
        pid = NO_PID;
        timers.cancelAll();
        Map<InstanceKey, Hosted> ended = Map.copyOf(hosted);
        hosted.clear();
        // Code may answer a stop with an exit, which also ends the other instances.
        boolean crashed = exit.crashed() && ended.values().stream().noneMatch(Hosted::stopping);
        getContext().getLog().info("Role host of {}/{} {}, with {} instances in it: {}",
                deployment, role, crashed ? "crashed" : "ended", ended.size(), why);
        ended.values().forEach(
                instance -> instance.replyTo().tell(new CodeEvent.Ended(instance.run(), why, exit.exitCode(), crashed)));
        List<StartCode> next = List.copyOf(waiting.values());
        waiting.clear();
        next.forEach(this::start);
    }

    private boolean hosts(InstanceKey key, long run) {
        Hosted instance = hosted.get(key);
        return process != null && instance != null && instance.run() == run;
    }
}
