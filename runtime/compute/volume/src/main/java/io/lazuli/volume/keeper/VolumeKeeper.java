package io.lazuli.volume.keeper;

import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome.Move;
import io.lazuli.fabric.volume.VolumeOrder;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.Barrier;
import io.lazuli.volume.keeper.SnapshotEndpoint.Reply;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.snapshot.TrackedDirectory;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The reconciler of the volumes of one instance or group on a node. Each pass compares their records, their directories and the
 * programs that need them, and does what is missing. So a crash at any point leaves only work for the next pass. For one thread;
 * it blocks.
 */
final class VolumeKeeper {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeKeeper.class);
    private static final String UPDATE = "the snapshot before an update";
    /** Then a version without a migration starts nevertheless. It may be the one that mends the volume. */
    private static final int MAX_UPDATE_FAILURES = 5;
    private static final String SALVAGE = "storing what was left here";
    /** Then a directory that is in the way of its instance is kept on the disk under another name. */
    private static final int MAX_SALVAGE_FAILURES = 5;
    /** For so long after a move the node takes its assignment for outdated, and does not claim the volume back. */
    private static final long HAND_OVER_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long MAX_ORDER_AGE_MILLIS = TimeUnit.MINUTES.toMillis(1);
    /** The use is reported when it has changed by one part in so many of the size, and with each snapshot. */
    private static final int USE_PARTS = 10;

    /** So long barriers must have failed before gateways refuse further writes. An election takes less. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Work for which no program may use the volumes, and after which no node holds them. */
    private record Release(String reason, List<Volume> volumes, UnaryOperator<Volume> change) {}

    private final KeeperContext context;
    private final InstanceKey instance;
    private final VolumeUsers users;
    private final Runnable onObstacleChange;
    private final VolumeRecords records;
    private final Snapshotter snapshotter;
    private final VolumeFetcher fetcher;
    private final VolumeProtector protector;
    private final Retries retries;
    private final long startedNanos;
    /** By {@link #measureKey}. */
    private final Map<String, Long> measuredBytes = new HashMap<>();
    /** The limit that a directory passes, by its token; empty if it passes none. */
    private final Map<String, String> passedLimits = new HashMap<>();
    /** Why programs are kept from a volume, by its id. */
    private final Map<String, String> releasing = new HashMap<>();
    private OptionalLong movedNanos = OptionalLong.empty();
    private OptionalLong unconfirmedSinceNanos = OptionalLong.empty();

    VolumeKeeper(KeeperContext context, InstanceKey instance, VolumeUsers users, Runnable onObstacleChange) {
        this.context = context;
        this.instance = instance;
        this.users = users;
        this.startedNanos = context.clock().nanos();
        this.onObstacleChange = onObstacleChange;
        this.records = new VolumeRecords(context, instance);
        this.snapshotter = new Snapshotter(context, records, users);
        this.fetcher = new VolumeFetcher(context, records, users);
        this.protector = new VolumeProtector(context, instance, records, users, onObstacleChange);
        this.retries = new Retries(instance, context.clock());
    }

    /**
     * @param read whether the records may have changed
     * @param hurried whether tasks that back off shall run now
     */
    void pass(boolean read, boolean hurried) throws InterruptedException {
        if (hurried) {
            retries.hurry();
        }
        attempt("syncing the directory", snapshotter::syncIfUnused);
        boolean known = (!read && !hasFailures()) || attempt("reading the records", records::read);
        if (known) {
            attempt("creating the record", this::declare);
            attempt("giving up the directory after a crash", this::giveUpUnsynced);
            attempt(SALVAGE, this::salvage);
            attempt("fetching the snapshot", this::claim);
            attempt("preparing for a failover", protector::protect);
            attempt("the last snapshot before a move or restore", this::release);
            attempt(UPDATE, this::update);
            attempt("the snapshot that was asked for", this::takeOrdered);
        }
        attempt("making room for other volumes", this::giveWay);
        attempt("measuring", this::measure);
        if (known) {
            attempt("a snapshot", this::takeIfDue);
            attempt("copying ahead", this::copyAhead);
            attempt("deleting a directory", this::discard);
            attempt("reporting", this::report);
        }
        records.unlockFormer(users::isUsed);
    }

    /**
     * For a backup. It does not back off, and the next pass repeats and reports a snapshot that has failed here.
     *
     * @return empty if the node is busy with other snapshots, so that the call must be repeated
     */
    Optional<Reply> storeChanges() throws InterruptedException {
        try {
            records.read();
            publish();
            return !snapshotter.takeIfChanged() ? Optional.empty()
                    : Optional.of(new Reply(records.own().stream().map(volume -> volume.home().token()).toList(), ""));
        } catch (IOException | RuntimeException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("the snapshot for a backup was interrupted");
            }
            LOG.warn("The snapshot of {} for a backup has failed: {}", instance, e.toString());
            return Optional.of(Reply.failed("its snapshot has failed on " + context.node() + ": " + Retries.describe(e)));
        } finally {
            publish();
        }
    }

    /** Until {@link #confirm} may pause the programs again. */
    long waitForAnswersNanos() {
        return snapshotter.waitForAnswersNanos();
    }

    /** Stores all writes from before this call, and returns the judge of the barriers that were requested before it. */
    Function<Barrier, Barrier.Outcome> confirm() throws InterruptedException {
        Set<String> stored = ownTokens(volume -> true);
        try {
            if (!snapshotter.takeForAnswers()) {
                // A commit or this read proves that no other node has gone on meanwhile.
                records.read();
            }
            stored.retainAll(ownTokens(volume -> volume.history().damage().isEmpty()));
            unconfirmedSinceNanos = OptionalLong.empty();
        } catch (IOException | RuntimeException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("the snapshot for answers was interrupted");
            }
            LOG.atLevel(unconfirmedSinceNanos.isEmpty() ? Level.WARN : Level.DEBUG)
                    .log("The answers of {} wait, because its snapshot has failed: {}", instance, e.toString());
            unconfirmedSinceNanos = OptionalLong.of(unconfirmedSinceNanos.orElse(context.clock().nanos()));
            stored.clear();
        }
        publish();
        if (users.noteStall(unconfirmedSinceNanos.stream().anyMatch(nanos -> context.clock().nanos() - nanos >= STALL_NANOS))) {
            onObstacleChange.run();
        }
        Set<String> own = ownTokens(volume -> true);
        return barrier -> barrier.tokens().isEmpty() || !barrier.process().equals(context.life().process())
                || !own.containsAll(barrier.tokens()) ? Barrier.Outcome.REFUSED
                : stored.containsAll(barrier.tokens()) ? Barrier.Outcome.STORED : Barrier.Outcome.FAILED;
    }

    private Set<String> ownTokens(Predicate<Volume> test) {
        return own(test).stream().map(volume -> volume.home().token()).collect(Collectors.toCollection(HashSet::new));
    }

    /** See {@link VolumeProtector#renewLease}. Any thread. */
    void renewLease() {
        protector.renewLease();
    }

    /** A holder that is about to lose its volumes saves what it can. */
    private void takeIfDue() throws IOException, InterruptedException {
        if (own(volume -> !volume.protection().revocation().isEmpty()).isEmpty()) {
            snapshotter.takeIfDue();
        } else {
            snapshotter.takeIfChanged();
        }
    }

    /** The directory is then stranded, and this node claims the volume anew. */
    private void giveUpUnsynced() {
        for (Volume volume : records.having(DirectoryStatus.Kind.UNSYNCED)) {
            LOG.info("Volume {} returns to its newest snapshot, because this node has not ended in order", volume.fullName());
            records.updateFenced(volume, now -> now.withHome(now.home().abandonedFor(context.node())));
        }
    }

    private boolean attempt(String name, Retries.Task task) throws InterruptedException {
        boolean done = retries.attempt(name, task);
        publish();
        return done;
    }

    private void publish() {
        List<VolumeView> views = records.all().stream().map(volume -> new VolumeView(volume, records.local(volume),
                records.status(volume), usedBytes(volume), passedLimits.getOrDefault(volume.home().token(), ""),
                releasing.getOrDefault(volume.id(), ""))).toList();
        if (users.publish(views, retries.problem())) {
            onObstacleChange.run();
        }
    }

    private long usedBytes(Volume volume) {
        return measuredBytes.getOrDefault(measureKey(volume), volume.usage().usedBytes());
    }

    /** A snapshot or a claim knows the use better than a measurement before it. */
    private static String measureKey(Volume volume) {
        return volume.home().token() + "/" + volume.history().sequence();
    }

    /** A node that was cut off may have the assignment of a deployment that is gone. */
    private void declare() throws IOException {
        for (InstanceSpec spec : users.demands()) {
            UnaryOperator<List<Volume>> change =
                    all -> VolumeChanges.declared(all, spec, context.ids(), context.clock().epochMillis());
            List<Volume> after = change.apply(records.all());
            if (after.equals(records.all()) || !context.isLiving().test(spec)) {
                continue;
            }
            List<Volume> added = after.subList(records.all().size(), after.size());
            if (added.isEmpty() || create(added)) {
                records.updateAll(all -> change.apply(all).subList(0, all.size()));
            }
        }
    }

    /**
     * Returns false if one of these may be in a record that has yet to change hands. The roles are read after the records, so a
     * regrouping for later roles fences this change.
     */
    private boolean create(List<Volume> added) throws IOException {
        List<Volume> before = context.catalog().of(instance.deployment());
        for (Volume volume : added) {
            records.requireNoOrphanOf(volume, before);
        }
        Supplier<VolumeLayout> roles = () -> context.layouts().apply(instance.deployment());
        return context.catalog().update(instance.deployment(),
                all -> added.stream().allMatch(volume -> VolumeChanges.isNew(volume, all, roles))
                        ? Stream.concat(all.stream(), added.stream()).toList() : all).containsAll(added);
    }

    private boolean isWanted(Volume volume) {
        return users.demands().stream().anyMatch(spec -> isFor(spec, volume));
    }

    private static boolean isFor(InstanceSpec spec, Volume volume) {
        return VolumeChanges.concerns(spec, volume)
                && volume.owner().deploymentCreatedAtMillis() == spec.deploymentCreatedAtMillis();
    }

    /** All volumes of a group get their next version together. */
    private boolean getsVersionOf(InstanceSpec spec, Volume volume) {
        return instance.isGroup() ? volume.owner().deploymentCreatedAtMillis() == spec.deploymentCreatedAtMillis()
                : isFor(spec, volume);
    }

    private void salvage() throws IOException {
        for (Volume volume : records.having(DirectoryStatus.Kind.STRANDED)) {
            if (users.isUsed(volume)) {
                continue;
            }
            if (retries.failuresOf(SALVAGE) >= MAX_SALVAGE_FAILURES && (isWanted(volume) || movesHere(volume))) {
                fetcher.requireReplaceable(volume);
                records.local(volume).setAside(context.ids().get());
                records.inspectAgain();
            } else {
                fetcher.salvage(volume);
            }
        }
        for (Volume volume : records.having(DirectoryStatus.Kind.SPARE)) {
            if (volume.home().isAbandonedOn(context.node()) && !users.isUsed(volume)) {
                records.update(volume, now -> now.withHome(now.home().storedBy(context.node())));
            }
        }
    }

    private void claim() throws IOException {
        if (users.isIdle() || movedNanos.stream().anyMatch(nanos -> context.clock().nanos() - nanos >= HAND_OVER_NANOS)) {
            movedNanos = OptionalLong.empty();
        }
        for (Volume volume : records.having(DirectoryStatus.Kind.SPARE)) {
            boolean awaitedElsewhere = fetcher.isPromisedElsewhere(volume)
                    || (movedNanos.isPresent() && !volume.home().moveTarget().isEmpty() && !movesHere(volume));
            if (!volume.home().isHeld() && isWanted(volume) && !users.isUsed(volume) && !awaitedElsewhere) {
                fetcher.claim(volume);
            }
        }
    }

    /** A snapshot beforehand shortens the stop, and spares it if snapshots fail. */
    private void release() throws IOException {
        own(this::hasStaleOrder).forEach(
                volume -> records.update(volume, now -> hasStaleOrder(now) ? now.withOrder(Optional.empty()) : now));
        Optional<Release> move = move();
        Optional<Release> due = restore().or(this::rollback).or(() -> move);
        Set<String> ids = due.stream().flatMap(one -> one.volumes().stream()).map(Volume::id).collect(Collectors.toSet());
        if (!releasing.keySet().equals(ids)) {
            reopen();
            if (due.isPresent()) {
                prepare(due.get());
            }
        }
        if (due.isPresent() && due.get().volumes().stream().noneMatch(users::isUsed)) {
            try {
                movedNanos = OptionalLong.of(context.clock().nanos());
                snapshotter.take(due.get().volumes(), due.get().change());
            } finally {
                reopen();
            }
        }
    }

    /** Nobody expects a restore any more that was ordered long before the node came back. */
    private boolean hasStaleOrder(Volume volume) {
        return volume.order().filter(order -> order.atMillis() < context.clock().epochMillis()
                - TimeUnit.NANOSECONDS.toMillis(context.clock().nanos() - startedNanos) - MAX_ORDER_AGE_MILLIS).isPresent();
    }

    /** No program may start while a release with an unknown outcome can still arrive. */
    private void reopen() throws IOException {
        snapshotter.settle();
        releasing.clear();
    }

    private void prepare(Release release) throws IOException {
        if (release.volumes().stream().anyMatch(users::isUsed)) {
            snapshotter.take(List.of(), UnaryOperator.identity());
        }
        for (Volume volume : release.volumes()) {
            // No other node has read it, and this directory may be the last copy.
            if (volume.home().move() == Move.RELEASING && volume.home().moveTarget().isEmpty()) {
                verify(volume);
            }
        }
        release.volumes().forEach(volume -> releasing.put(volume.id(), release.reason()));
        publish();
    }

    private void verify(Volume volume) throws IOException {
        try {
            if (volume.newest().isPresent() && volume.history().damage().isEmpty()) {
                new SnapshotReader(context.packs().of(volume.id()), volume.newest().get().root())
                        .verifyInTurn(volume.owner().project());
            }
        } catch (SnapshotDamagedException e) {
            records.noteDamage(volume, e);
        }
    }

    private Optional<Release> restore() {
        List<Volume> ordered = own(volume -> volume.order().flatMap(VolumeOrder::content).isPresent());
        LongSupplier time = commitTime();
        return releaseOf("is being restored", ordered, now -> VolumeChanges.ordered(now, ordered, time.getAsLong()));
    }

    private Optional<Release> rollback() {
        LongSupplier time = commitTime();
        return nextVersion().flatMap(spec -> releaseOf("returns to its earlier data",
                own(volume -> getsVersionOf(spec, volume) && VolumeChanges.wantedData(volume, spec.volumeVersion()).isPresent()),
                now -> VolumeChanges.updated(now, spec.volumeVersion(), time.getAsLong())));
    }

    /** Reads the clock when it is first asked, so the snapshots of one commit have one time. */
    private LongSupplier commitTime() {
        AtomicLong millis = new AtomicLong();
        return () -> millis.updateAndGet(known -> known == 0 ? context.clock().epochMillis() : known);
    }

    private Optional<Release> move() throws IOException {
        List<Volume> moving = own(volume -> volume.home().move() != Move.NONE);
        boolean ready = moving.stream().allMatch(volume -> volume.home().move() == Move.RELEASING) && !users.hasRuns();
        for (Volume volume : moving) {
            // Its first files may be those of an instance on this node. Jobs cannot bring them during a move.
            ready &= volume.isShared() || records.local(volume).state() != Marker.State.UNSEEDED
                    || users.demands().stream().noneMatch(spec -> isFor(spec, volume) && !spec.volumeVersion().awaitsJobs());
        }
        return releaseOf("moves to another node", ready ? moving : List.of(), VolumeChanges::moved);
    }

    private static Optional<Release> releaseOf(String reason, List<Volume> volumes, UnaryOperator<Volume> change) {
        return volumes.isEmpty() ? Optional.empty() : Optional.of(new Release(reason, volumes, change));
    }

    /** The program whose version the volumes shall have, once those before it have ended and a group has all its volumes. */
    private Optional<InstanceSpec> nextVersion() {
        return users.demands().stream().filter(spec -> spec.volumeVersion().number() != 0).findFirst()
                .filter(spec -> !users.hasPredecessorOf(spec) && (!instance.isGroup() || hasMountedVolumes()));
    }

    private boolean hasMountedVolumes() {
        return users.demands().stream().allMatch(spec -> spec.options().volumes().mounts().size()
                == own(volume -> VolumeChanges.mountOf(spec, volume).isPresent()).size());
    }

    private void update() throws IOException {
        InstanceSpec spec = nextVersion().orElse(null);
        List<Volume> behind = own(volume -> spec != null && getsVersionOf(spec, volume)
                && VolumeView.awaitsVersion(volume, spec) && VolumeChanges.wantedData(volume, spec.volumeVersion()).isEmpty());
        if (behind.isEmpty()) {
            return;
        }
        boolean migrates = spec.volumeVersion().awaitsJobs() || spec.kind() == RoleKind.JOB;
        if (migrates || retries.failuresOf(UPDATE) < MAX_UPDATE_FAILURES) {
            LongSupplier time = commitTime();
            snapshotter.take(behind, now -> VolumeChanges.updated(now, spec.volumeVersion(), time.getAsLong()));
        } else {
            LOG.warn("Version {} of {} starts without a snapshot before it", spec.volumeVersion().number(), instance);
            behind.forEach(volume ->
                    records.updateFenced(volume, now -> VolumeChanges.updatedWithoutSnapshot(now, spec.volumeVersion())));
        }
    }

    private void takeOrdered() throws IOException {
        List<Volume> ordered = own(volume -> volume.order().filter(order -> order.content().isEmpty()).isPresent());
        if (!ordered.isEmpty()) {
            long beganMillis = context.clock().epochMillis();
            snapshotter.take(ordered, now -> VolumeChanges.ordered(now, ordered, beganMillis));
        }
    }

    /** A volume that cannot be measured keeps its last result, and does not hold up the others. */
    private void measure() throws IOException {
        measuredBytes.keySet().retainAll(records.own().stream().map(VolumeKeeper::measureKey).toList());
        passedLimits.keySet().retainAll(records.own().stream().map(volume -> volume.home().token()).toList());
        Optional<IOException> failure = Optional.empty();
        for (Volume volume : records.all()) {
            try {
                measure(volume);
            } catch (IOException e) {
                failure = Optional.of(e);
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private void measure(Volume volume) throws IOException {
        LocalVolume local = records.local(volume);
        DirectoryStatus.Kind kind = records.status(volume).kind();
        if (kind == DirectoryStatus.Kind.OWN && local.state() == Marker.State.DIRTY) {
            TrackedDirectory.Measurement found = local.tracked(volume).measure();
            measuredBytes.put(measureKey(volume), local.usedBytes(volume, found.usage()));
            passedLimits.put(volume.home().token(), found.passedLimit());
            return;
        }
        passedLimits.remove(volume.home().token());
        if (kind == DirectoryStatus.Kind.LOST || !(isWanted(volume) || movesHere(volume))) {
            local.close();
        }
    }

    /** Also for the volumes that are not measured, such as those of a stopped instance. */
    private void giveWay() throws IOException {
        for (Volume volume : records.all()) {
            records.local(volume).giveWay();
        }
    }

    private boolean movesHere(Volume volume) {
        return volume.home().moveTarget().equals(context.node());
    }

    private boolean isCopiedHere(Volume volume) {
        return movesHere(volume) || volume.protection().standby().equals(context.node());
    }

    private void copyAhead() throws IOException {
        for (Volume volume : records.having(DirectoryStatus.Kind.SPARE)) {
            if (isCopiedHere(volume) && !users.isUsed(volume)) {
                fetcher.copyAhead(volume);
            }
        }
    }

    /** A former holder keeps its directory until another node has all of the volume. */
    private void discard() throws IOException {
        for (Volume volume : records.all()) {
            boolean replaced = records.status(volume).kind() == DirectoryStatus.Kind.SPARE && volume.home().isHeld()
                    && !isCopiedHere(volume);
            if ((volume.isDeleted() || replaced) && records.isLocked(volume) && hasDirectory(volume) && !users.isUsed(volume)) {
                fetcher.discard(volume);
            }
        }
    }

    private boolean hasDirectory(Volume volume) {
        return volume.home().directories().contains(context.node()) || records.local(volume).exists();
    }

    private void report() {
        String problem = retries.problem().isEmpty() ? "" : "on " + context.node() + ", " + retries.problem();
        for (Volume volume : records.all()) {
            if (!volume.isDeleted() && records.isLocked(volume) && !reported(volume, problem).equals(volume)) {
                records.updateFenced(volume, now -> reported(now, problem));
            }
        }
    }

    /** The holder and the target of a move leave each other's problem alone, so that they do not take turns. */
    private Volume reported(Volume volume, String problem) {
        Volume.Usage usage = volume.usage();
        boolean holds = volume.home().node().equals(context.node());
        boolean concerned = holds || movesHere(volume) || (!volume.home().isHeld() && isWanted(volume));
        boolean replaceable = usage.problem().isEmpty() || usage.problem().startsWith("on " + context.node() + ",")
                || (holds && !usage.problem().startsWith("on " + volume.home().moveTarget() + ","));
        String shown = !replaceable ? usage.problem() : concerned ? problem : "";
        if (!holds) {
            return volume.withUsage(new Volume.Usage(usage.usedBytes(), usage.unsavedSinceMillis(), usage.pauseMillis(), shown));
        }
        boolean grown = partsOf(usedBytes(volume), volume) != partsOf(usage.usedBytes(), volume);
        return volume.withHome(volume.home().withLost(records.status(volume).reason())).withUsage(new Volume.Usage(
                grown ? usedBytes(volume) : usage.usedBytes(), snapshotter.unsavedSinceMillis(), usage.pauseMillis(), shown));
    }

    private static long partsOf(long bytes, Volume volume) {
        return (long) Math.ceil((double) bytes * USE_PARTS / volume.mount().sizeBytes());
    }

    private List<Volume> own(Predicate<Volume> test) {
        return records.own().stream().filter(test).toList();
    }

    /** While a pass takes long, another thread stops the programs of a volume that has failed over, and reports the delay. */
    void watchDuringPass() {
        for (VolumeView view : users.views()) {
            if (view.isOwn()) {
                String token = view.volume().home().token();
                Optional<Volume> found = context.catalog().update(view.volume(), now -> !now.home().token().equals(token) ? now
                        : now.withUsage(new Volume.Usage(now.usage().usedBytes(), snapshotter.unsavedSinceMillis(),
                                now.usage().pauseMillis(), now.usage().problem())));
                // A volume that has changed hands keeps its token, and may come back.
                if (found.map(List::of).orElseGet(() -> context.catalog().of(instance.deployment())).stream()
                        .noneMatch(now -> now.home().token().equals(token)) && users.fence(token)) {
                    onObstacleChange.run();
                }
            }
        }
    }

    /** Whether the next pass is due soon. */
    boolean hasFailures() {
        return !retries.isEmpty() || records.awaitsLock();
    }

    /** Whether the node has nothing to do with these volumes. */
    boolean isUnconcerned() {
        return !hasFailures() && records.all().stream()
                .noneMatch(volume -> hasDirectory(volume) || (isCopiedHere(volume) && !volume.isDeleted()));
    }

    void close() {
        records.close();
    }
}
