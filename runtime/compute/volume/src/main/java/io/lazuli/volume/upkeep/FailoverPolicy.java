package io.lazuli.volume.upkeep;

import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.volume.keeper.VolumeLease;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides when volumes go on without their holder. It first revokes the lease in the records, and releases the volumes when it
 * has seen that revocation for longer than a lease lasts. What it remembers only delays a failover. It has no clock and no I/O.
 */
final class FailoverPolicy {

    /** From the holder's loss to the release. A durable volume loses nothing that was answered, so it waits least. */
    static final Duration DURABLE_WAIT = Duration.ofSeconds(15);
    /** Long enough for a reboot, which would lose nothing. */
    static final Duration LOSSY_WAIT = Duration.ofMinutes(5);
    static final Duration ANNOUNCED_WAIT = Duration.ofMinutes(10);
    /** The holder's watcher looks twice a second, and clocks may differ in their rate. */
    static final Duration FENCING_TIME = VolumeLease.DURATION.plusSeconds(2);
    /** A node that is only busy can look unreachable for a moment. */
    static final Duration MIN_ABSENCE = Duration.ofSeconds(3);
    /** A holder that was lost again before this time has not really been back. */
    static final Duration STABLE_TIME = Duration.ofSeconds(30);
    /** Then the controller chooses another standby. */
    static final Duration MAX_STANDBY_ABSENCE = Duration.ofMinutes(10);

    /**
     * @param present the members that can be reached
     * @param seen those that have been present since this node started. Any other may still be booting with the whole cloud
     * @param revocation a unique text, in case one is needed
     */
    record Moment(Set<String> present, Set<String> seen, long nanos, long epochMillis, String revocation) {}

    /** The volumes of one unit on one holder. A change of the announcement begins a new outage. */
    private record Subject(InstanceKey unit, String holder, boolean announced) {}

    /** The time from a holder's loss until it has been back for {@link #STABLE_TIME}. */
    private static final class Outage {
        final long sinceNanos;
        boolean away;
        int losses;
        long awayAtNanos;

        Outage(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    private final Duration backoffWindow;
    private final Map<Subject, Outage> outages = new HashMap<>();
    private final Map<Subject, Long> absentNanos = new HashMap<>();
    /** When each revocation was first read. */
    private final Map<String, Long> revokedNanos = new HashMap<>();
    private final Map<String, Long> standbyAwayNanos = new HashMap<>();
    private boolean waiting;

    /** @param backoffWindow each failover within it doubles the next wait */
    FailoverPolicy(Duration backoffWindow) {
        this.backoffWindow = backoffWindow;
    }

    /** Whether time alone can lead to a step. */
    boolean isWaiting() {
        return waiting;
    }

    /** One change of the records of a unit. It changes nothing unless they are still as they were seen. */
    record Step(InstanceKey unit, List<Volume> seen, UnaryOperator<Volume> change, boolean failsOver) {

        List<Volume> applyTo(List<Volume> records) {
            Predicate<Volume> isSeen = now -> seen.stream().anyMatch(volume -> volume.id().equals(now.id())
                    && volume.home().token().equals(now.home().token()) && volume.protection().equals(now.protection())
                    && volume.history().damage().equals(now.history().damage()));
            return records.stream().filter(isSeen).count() != seen.size() ? records
                    : records.stream().map(now -> isSeen.test(now) ? change.apply(now) : now).toList();
        }
    }

    /** @param volumes all records, read before the moment */
    List<Step> decide(List<Volume> volumes, Moment now) {
        Map<Subject, List<Volume>> subjects = volumes.stream()
                .filter(volume -> !volume.isDeleted() && volume.home().isHeld() && volume.protection().automatic())
                .collect(Collectors.groupingBy(volume -> List.of(volume.unit(), volume.home().node()))).values().stream()
                .collect(Collectors.toMap(FailoverPolicy::subjectOf, held -> held));
        outages.keySet().retainAll(subjects.keySet());
        absentNanos.keySet().retainAll(subjects.keySet());
        waiting = false;
        List<Protection> all = subjects.values().stream().flatMap(List::stream).map(Volume::protection).toList();
        remember(revokedNanos, all.stream().map(Protection::revocation), now);
        remember(standbyAwayNanos, all.stream().map(Protection::standby).filter(node -> !now.present().contains(node)), now);
        return subjects.entrySet().stream().flatMap(entry -> decide(entry.getKey(), entry.getValue(), now).stream()).toList();
    }

    private static Subject subjectOf(List<Volume> held) {
        return new Subject(held.getFirst().unit(), held.getFirst().home().node(),
                held.stream().anyMatch(volume -> volume.protection().announced()));
    }

    private static void remember(Map<String, Long> sinceNanos, Stream<String> keys, Moment now) {
        Set<String> present = keys.filter(key -> !key.isEmpty()).collect(Collectors.toSet());
        sinceNanos.keySet().retainAll(present);
        present.forEach(key -> sinceNanos.putIfAbsent(key, now.nanos()));
    }

    private Optional<Step> decide(Subject subject, List<Volume> held, Moment now) {
        boolean absent = !now.present().contains(subject.holder()) || held.stream().anyMatch(one -> !one.home().lost().isEmpty());
        Optional<Outage> outage = track(subject, absent, now);
        List<Protection> protections = held.stream().map(Volume::protection).toList();
        waiting |= (absent || outage.isPresent())
                && protections.stream().allMatch(one -> one.leased() && !one.standby().isEmpty());
        // A holder that comes and goes, as behind a broken link, gets its lease back only once.
        boolean isDue = outage.filter(one -> (one.away || one.losses > 1)
                && now.nanos() - one.sinceNanos >= waitOf(subject, protections, now).minus(FENCING_TIME).toNanos()).isPresent();
        Function<UnaryOperator<Protection>, Optional<Step>> change =
                edit -> Optional.of(new Step(subject.unit(), held, volume -> volume.withProtection(edit), false));
        if (!isDue || !held.stream().allMatch(volume -> canFailOver(volume, now))) {
            if (protections.stream().anyMatch(one -> !one.revocation().isEmpty())) {
                return change.apply(one -> one.withRevocation(""));
            }
            return protections.stream().map(one -> standbyAwayNanos.getOrDefault(one.standby(), now.nanos()))
                    .anyMatch(sinceNanos -> now.nanos() - sinceNanos >= MAX_STANDBY_ABSENCE.toNanos())
                    ? change.apply(one -> one.withStandby("")) : Optional.empty();
        }
        if (protections.stream().anyMatch(one -> one.revocation().isEmpty())) {
            return outage.orElseThrow().away ? change.apply(one -> one.withRevocation(now.revocation())) : Optional.empty();
        }
        return protections.stream().anyMatch(one -> now.nanos() - revokedNanos.get(one.revocation()) < FENCING_TIME.toNanos())
                ? Optional.empty() : Optional.of(new Step(subject.unit(), held, volume -> failedOver(volume, now), true));
    }

    private Optional<Outage> track(Subject subject, boolean absent, Moment now) {
        long sinceNanos = absent ? absentNanos.computeIfAbsent(subject, any -> now.nanos()) : now.nanos();
        if (!absent) {
            absentNanos.remove(subject);
        }
        boolean away = now.nanos() - sinceNanos >= MIN_ABSENCE.toNanos();
        Outage outage = away ? outages.computeIfAbsent(subject, any -> new Outage(sinceNanos)) : outages.get(subject);
        if (outage == null) {
            return Optional.empty();
        }
        outage.losses += away && !outage.away ? 1 : 0;
        outage.away = away;
        outage.awayAtNanos = away ? now.nanos() : outage.awayAtNanos;
        if (now.nanos() - outage.awayAtNanos >= STABLE_TIME.toNanos()) {
            outages.remove(subject);
            return Optional.empty();
        }
        return Optional.of(outage);
    }

    private Duration waitOf(Subject subject, List<Protection> protections, Moment now) {
        Predicate<Protection.Failover> isRecent =
                past -> Math.abs(now.epochMillis() - past.atMillis()) < backoffWindow.toMillis();
        long recent = protections.stream().mapToLong(one -> one.failovers().stream().filter(isRecent).count()).max().orElse(0);
        Duration usual =
                (protections.stream().allMatch(Protection::durable) ? DURABLE_WAIT : LOSSY_WAIT).multipliedBy(1L << recent);
        boolean isExpectedBack = subject.announced() || !now.seen().contains(subject.holder());
        return isExpectedBack && usual.compareTo(ANNOUNCED_WAIT) < 0 ? ANNOUNCED_WAIT : usual;
    }

    private static boolean canFailOver(Volume volume, Moment now) {
        return volume.protection().isReady() && now.present().contains(volume.protection().standby())
                && volume.newest().isPresent() && volume.history().damage().isEmpty();
    }

    private static Volume failedOver(Volume volume, Moment now) {
        return volume.failedOver().withProtection(protection -> protection.after(new Protection.Failover(
                now.epochMillis(), volume.home().node(), protection.standby(), volume.newest().orElseThrow().atMillis())));
    }
}
