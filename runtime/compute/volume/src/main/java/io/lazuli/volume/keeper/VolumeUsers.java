package io.lazuli.volume.keeper;

import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.web.AnswerGate;
import io.lazuli.spec.web.Barrier;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The programs that use the volumes of one instance or group, or wait for them. It admits them by the views that the keeper has
 * published, so a program restarts without the store. Any thread; the lock is never held during I/O.
 */
final class VolumeUsers implements VolumeWriter {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeUsers.class);
    private static final Obstacle NO_LEASE = new Obstacle(Obstacle.Kind.FROZEN,
            "its node cannot renew the lease of its volumes, because it reaches no majority or they are failing over");
    private static final long CANCEL_POLL_MILLIS = 100;
    /** So long a run waits while another node holds its volume, or while the keeper fails. */
    private static final long MAX_HOPELESS_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** A run that has found a volume above its size may add this part of the size while it cleans up. */
    private static final int CLEAN_UP_PARTS = 10;

    private final class Attached implements InstanceVolumes.Attachment {
        final InstanceSpec spec;
        final InstanceVolumes.User user;
        /** As they were at its start, by their names. */
        final Map<String, VolumeView> found = new HashMap<>();
        /** The ids of the volumes that are prepared for it, and that it may be using. */
        final Set<String> prepared = ConcurrentHashMap.newKeySet();

        Attached(InstanceSpec spec, InstanceVolumes.User user) {
            this.spec = spec;
            this.user = user;
            spec.options().volumes().mounts().forEach(mount -> found.put(mount.name(), viewOf(spec, mount).orElseThrow()));
        }

        boolean uses(String volumeId) {
            return found.values().stream().anyMatch(view -> view.volume().id().equals(volumeId));
        }

        @Override
        public Path directoryOf(VolumeMount mount) {
            return found.get(mount.name()).local().data();
        }

        @Override
        public void close() {
            detach(this);
        }
    }

    final VolumeLease lease;

    private final Clock clock;
    private final String node;
    private final String process;
    private final Function<String, VolumeLayout> layouts;
    private final Runnable wakeKeeper;
    private final List<Attached> attached = new ArrayList<>();
    private final List<InstanceSpec> waiting = new ArrayList<>();
    private final Set<String> fenced = new HashSet<>();
    private List<InstanceSpec> assigned = List.of();
    private List<VolumeView> views = List.of();
    /** Why the keeper does not get on; empty if it does. */
    private String problem = "";
    private boolean stalled;
    private boolean paused;
    private long pausedNanos;
    private long starts;
    private long stops;

    VolumeUsers(KeeperContext context, Runnable wakeKeeper) {
        this.clock = context.clock();
        this.lease = new VolumeLease(clock);
        this.node = context.node();
        this.process = context.life().process();
        this.layouts = context.layouts();
        this.wakeKeeper = wakeKeeper;
    }

    /** Returns whether that is news. */
    synchronized boolean assign(List<InstanceSpec> instances) {
        boolean news = !instances.equals(assigned);
        assigned = instances;
        notifyAll();
        return news;
    }

    /** Who needs volumes: first the instances, then the runs that wait. */
    synchronized List<InstanceSpec> demands() {
        return Stream.concat(assigned.stream(), waiting.stream()).toList();
    }

    synchronized List<VolumeView> views() {
        return views;
    }

    /** No program is admitted against the new views once this has returned. Returns whether an instance's obstacle differs. */
    boolean publish(List<VolumeView> next, String nextProblem) {
        return change(() -> {
            views = next;
            problem = nextProblem;
            List<Protection> own = next.stream().filter(VolumeView::isOwn).map(view -> view.volume().protection()).toList();
            // Programs whose volumes have gone on elsewhere need the lease most.
            boolean stays = lease.isRequired() && (own.stream().anyMatch(Protection::automatic) || attached.stream()
                    .flatMap(one -> one.found.values().stream()).anyMatch(first -> !isOwn(first.token())));
            lease.require(stays || own.stream().anyMatch(Protection::leased));
        });
    }

    private boolean isOwn(String token) {
        return views.stream().anyMatch(view -> view.isOwn() && view.token().equals(token));
    }

    /** As {@link #publish}, after the lease was renewed or time has passed. */
    boolean checkLease() {
        return change(() -> { });
    }

    /** Gives all programs the lease's present deadline. It blocks. Returns whether they all have it. */
    boolean passLeaseOn() {
        boolean all = true;
        for (InstanceVolumes.User user : writers()) {
            try {
                user.followLease(lease::deadlineNanos);
            } catch (IOException e) {
                LOG.warn("A program has not got the lease of its volumes: {}", e.toString());
                all = false;
            }
        }
        return all;
    }

    /** The volumes that the node holds, and those that programs still use. */
    synchronized List<Volume> held() {
        return Stream.concat(views.stream().filter(VolumeView::isOwn),
                attached.stream().flatMap(one -> one.found.values().stream())).map(VolumeView::volume).toList();
    }

    /** Whether a program runs on volumes for whose snapshots answers may wait. */
    synchronized boolean isDurable() {
        return attached.stream().anyMatch(one -> one.spec.options().volumes().isDurable()
                || views.stream().anyMatch(view -> view.volume().protection().durable() && one.uses(view.volume().id())));
    }

    /** Returns whether that is news for gateways. */
    synchronized boolean noteStall(boolean isStalled) {
        boolean news = stalled != isStalled;
        stalled = isStalled;
        return news;
    }

    /** It has no tokens, and so confirms nothing, unless the copy has its volumes. */
    synchronized AnswerGate gateOf(InstanceSpec spec) {
        List<String> tokens = attached.stream().filter(one -> isSameCopy(one.spec, spec))
                .flatMap(one -> one.found.values().stream()).map(VolumeView::token).sorted().toList();
        return new AnswerGate(
                spec.options().volumes().durability(), new Barrier(node, process, spec.volumeUnit(), tokens), stalled);
    }

    /** As {@link #publish}, for a token that is void whatever later views say. */
    boolean fence(String token) {
        return change(() -> fenced.add(token));
    }

    private boolean change(Runnable change) {
        Map<InstanceVolumes.User, String> evicted = new HashMap<>();
        boolean news;
        synchronized (this) {
            List<Optional<Obstacle>> before = assigned.stream().map(this::obstacle).toList();
            change.run();
            lease.check();
            fenced.retainAll(views.stream().map(VolumeView::token).collect(Collectors.toSet()));
            views = views.stream().map(view -> fenced.contains(view.token()) ? view.fenced() : view).toList();
            news = !before.equals(assigned.stream().map(this::obstacle).toList());
            attached.stream().filter(one -> one.spec.kind() == RoleKind.JOB)
                    .forEach(run -> eviction(run).ifPresent(reason -> evicted.put(run.user, reason)));
            notifyAll();
        }
        evicted.forEach(InstanceVolumes.User::evict);
        return news;
    }

    private Optional<String> eviction(Attached user) {
        for (VolumeView first : user.found.values()) {
            VolumeView now = views.stream().filter(view -> view.volume().id().equals(first.volume().id())).findAny().orElse(null);
            if (now == null || now.isClosed()) {
                return Optional.of("volume " + first.volume().mount().name() + " " + (now == null ? "is gone" : now.whyClosed()));
            }
            long size = now.volume().mount().sizeBytes();
            long limit = first.usedBytes() > size ? first.usedBytes() + size / CLEAN_UP_PARTS : size;
            boolean hasPassedLimit = first.passedLimit().isEmpty() && !now.passedLimit().isEmpty();
            if (user.spec.kind() == RoleKind.JOB && (now.usedBytes() > limit || hasPassedLimit)) {
                return Optional.of(now.overSize(now.volume().mount()));
            }
        }
        return Optional.empty();
    }

    /** The gravest one. */
    synchronized Optional<Obstacle> obstacle(InstanceSpec spec) {
        List<Obstacle> all = new ArrayList<>();
        for (VolumeMount mount : spec.options().volumes().mounts()) {
            viewOf(spec, mount).ifPresentOrElse(view -> view.obstacle(spec, mount).ifPresent(all::add),
                    () -> all.add(new Obstacle(Obstacle.Kind.WAIT, "volume " + mount.name() + " is being prepared"
                            + (problem.isEmpty() ? "" : ": " + problem))));
        }
        attached.stream().filter(one -> isSameCopy(one.spec, spec)).flatMap(one -> eviction(one).stream())
                .forEach(reason -> all.add(new Obstacle(Obstacle.Kind.STOP, reason)));
        if (lease.hasEnded()) {
            all.add(NO_LEASE);
        }
        if (spec.volumeVersion().awaitsJobs()) {
            all.add(new Obstacle(Obstacle.Kind.WAIT, spec.inGroup() ? "it starts after the jobs and roles before it"
                    : "the jobs of 'before-update' use its volumes first"));
        }
        return all.stream().max(Comparator.comparing(Obstacle::kind));
    }

    private Optional<VolumeView> viewOf(InstanceSpec spec, VolumeMount mount) {
        return views.stream().filter(view -> VolumeChanges.mountOf(spec, view.volume()).equals(Optional.of(mount))).findAny();
    }

    /** Must precede {@link #attach}. It keeps the keeper from retiring. */
    synchronized void enqueue(InstanceSpec spec) {
        if (spec.kind() == RoleKind.JOB) {
            waiting.add(spec);
        }
    }

    InstanceVolumes.Attachment attach(InstanceSpec spec, InstanceVolumes.User user) throws IOException, InterruptedException {
        Attached admitted = admit(spec, user);
        try {
            user.followLease(lease::deadlineNanos);
            for (VolumeMount mount : spec.options().volumes().mounts()) {
                VolumeView view = admitted.found.get(mount.name());
                view.local().prepareForWrites(view.volume(), spec.options().hasImage(), isDurable(),
                        (directory, empty) -> prepare(admitted, mount, directory, empty));
            }
        } catch (IOException | RuntimeException e) {
            admitted.close();
            throw e;
        }
        wakeKeeper.run();
        return admitted;
    }

    /** Nobody changes the owners of a shared volume under another program. Nor does a job beside an instance take its files. */
    private void prepare(Attached program, VolumeMount mount, Path directory, boolean empty) throws IOException {
        InstanceSpec spec = program.spec;
        VolumeView view = program.found.get(mount.name());
        boolean alone = mount.shared() ? !isPreparedForAny(view.volume()) : isExclusive(spec);
        if (mount.shared() && alone) {
            program.user.prepareShared(mount, directory, empty, () -> layouts.apply(spec.key().deployment())
                    .members(mount.name()).stream()
                    .map(member -> new InstanceVolumes.Member(member.role().options().image(), member.mount())).toList());
        } else if (empty) {
            program.user.seed(mount, directory);
        }
        if (!empty) {
            if (alone && !spec.options().hasImage()) {
                view.local().owners().reclaim(directory);
            }
            program.prepared.add(view.volume().id());
        }
    }

    private synchronized boolean isPreparedForAny(Volume volume) {
        return attached.stream().anyMatch(one -> one.prepared.contains(volume.id()));
    }

    private synchronized Attached admit(InstanceSpec spec, InstanceVolumes.User user) throws IOException, InterruptedException {
        long hopefulNanos = clock.nanos();
        try {
            while (!user.isCancelled()) {
                // A copy that restarts has the spec of its first start.
                Optional<InstanceSpec> wanted = spec.kind() == RoleKind.JOB ? Optional.of(spec)
                        : assigned.stream().filter(now -> isSameCopy(now, spec)).findAny();
                Optional<Obstacle> obstacle = wanted.flatMap(this::obstacle);
                hopefulNanos = isHopeless(spec) ? hopefulNanos : clock.nanos();
                if (spec.kind() == RoleKind.JOB && obstacle.isPresent()
                        && (obstacle.get().kind() == Obstacle.Kind.FAIL || clock.nanos() - hopefulNanos > MAX_HOPELESS_NANOS)) {
                    throw new IOException(obstacle.get().reason());
                }
                boolean taken = attached.stream().anyMatch(one -> takeTurns(one.spec, spec));
                if (wanted.isPresent() && obstacle.isEmpty() && !taken && !paused) {
                    attached.add(new Attached(spec, user));
                    starts++;
                    return attached.getLast();
                }
                wait(CANCEL_POLL_MILLIS);
            }
            throw new InterruptedIOException("it was stopped while it waited for its volumes");
        } finally {
            waiting.remove(spec);
        }
    }

    private boolean isHopeless(InstanceSpec spec) {
        return !problem.isEmpty() || spec.options().volumes().mounts().stream().flatMap(mount -> viewOf(spec, mount).stream())
                .anyMatch(view -> !view.isOwn() && view.volume().home().isHeld());
    }

    private void detach(Attached user) {
        synchronized (this) {
            if (attached.remove(user) && (attached.isEmpty() || (isExclusive(user.spec) && !user.spec.inGroup()))) {
                stops++;
            }
            notifyAll();
        }
        wakeKeeper.run();
    }

    /** The instance and the jobs of {@code before-update} take turns. Other runs work beside them. */
    private static boolean isExclusive(InstanceSpec spec) {
        return spec.kind() != RoleKind.JOB || spec.volumeVersion().number() != 0;
    }

    /** The members of a group run side by side, because the version of their volumes keeps those of another version away. */
    private static boolean takeTurns(InstanceSpec one, InstanceSpec other) {
        return isExclusive(one) && isExclusive(other) && (!one.inGroup() || one.key().equals(other.key()));
    }

    private static boolean isSameCopy(InstanceSpec one, InstanceSpec other) {
        return one.kind() == other.kind() && one.copy().equals(other.copy());
    }

    /** Whether a program that must end before this one starts still runs. */
    synchronized boolean hasPredecessorOf(InstanceSpec spec) {
        return attached.stream().map(one -> one.spec).anyMatch(other -> spec.inGroup() ? precedesInGroup(other, spec)
                : isExclusive(other) && !isSameCopy(other, spec));
    }

    private boolean precedesInGroup(InstanceSpec other, InstanceSpec next) {
        if (other.kind() != RoleKind.JOB) {
            return assigned.stream().noneMatch(member -> isSameCopy(member, other));
        }
        return isExclusive(other) ? other.volumeVersion().number() != next.volumeVersion().number()
                : next.volumeVersion().awaitsRuns();
    }

    boolean isUsed(Volume volume) {
        return isUsed(volume.id());
    }

    synchronized boolean isUsed(String volumeId) {
        return attached.stream().anyMatch(one -> one.uses(volumeId));
    }

    synchronized boolean hasRuns() {
        return !waiting.isEmpty() || attached.stream().anyMatch(one -> one.spec.kind() == RoleKind.JOB);
    }

    synchronized boolean isIdle() {
        return attached.isEmpty() && demands().isEmpty();
    }

    /** Counts the programs that were admitted. */
    synchronized long starts() {
        return starts;
    }

    /** Counts the ends after which a snapshot is due. */
    synchronized long stops() {
        return stops;
    }

    /** Of all pauses that have held up a program, also those of snapshots that failed. */
    synchronized long pausedNanos() {
        return pausedNanos;
    }

    @Override
    public Set<Long> pids() throws IOException {
        Set<Long> all = new HashSet<>();
        for (VolumeWriter writer : writers()) {
            all.addAll(writer.pids());
        }
        return all;
    }

    @Override
    public Pause pause() throws IOException {
        synchronized (this) {
            paused = true;
        }
        JointPause joint = new JointPause();
        try {
            for (VolumeWriter writer : joint.writers) {
                joint.parts.add(writer.pause());
            }
            return joint;
        } catch (IOException | RuntimeException e) {
            joint.close();
            throw e;
        }
    }

    private synchronized List<InstanceVolumes.User> writers() {
        return attached.stream().map(one -> one.user).toList();
    }

    private final class JointPause implements Pause {
        final long sinceNanos = clock.nanos();
        final List<InstanceVolumes.User> writers = writers();
        final List<Pause> parts = new ArrayList<>();

        @Override
        public boolean hasHeld() {
            return parts.stream().allMatch(Pause::hasHeld);
        }

        @Override
        public void close() {
            parts.forEach(Pause::close);
            synchronized (VolumeUsers.this) {
                pausedNanos += paused && !writers.isEmpty() ? clock.nanos() - sinceNanos : 0;
                paused = false;
                VolumeUsers.this.notifyAll();
            }
        }
    }
}
