package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.fabric.api.Overrides;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What a deployment knows of its versions, beside the roles of the current one.
 *
 * @param number of the current version; 0 if there is none yet
 * @param overrides of the current version
 * @param staged empty during an update; a swap has it as its target
 * @param history oldest first; the last entry is that of the update, if there is one
 * @param firstStart empty if a version has come up, or may have
 * @param done of all versions, in the order of their ends
 */
public record Versions(
        int number, Overrides overrides, Optional<Update> update, Optional<Version> staged, List<HistoryEntry> history,
        Optional<FirstStart> firstStart, List<DoneCopy> done) {

    static final int MAX_HISTORY = 10;
    /** However many updates fail: the current version and the one before it. */
    private static final int MIN_LIVE_ENTRIES = 2;

    static final Versions NONE = new Versions(0, Overrides.NONE, List.of());

    public Versions {
        history = List.copyOf(history);
        // A node of an earlier version sends none.
        firstStart = Objects.requireNonNullElse(firstStart, Optional.empty());
        done = done == null ? List.of() : List.copyOf(done);
    }

    private Versions(int number, Overrides overrides, List<HistoryEntry> history) {
        this(number, overrides, Optional.empty(), Optional.empty(), history, Optional.empty(), List.of());
    }

    /** Of a deployment that was never updated. */
    static Versions first(String requestId, String packageDigest, Overrides overrides, long atMillis) {
        return new Versions(1, overrides, List.of(new HistoryEntry(
                1, Cause.DEPLOY, packageDigest, overrides, List.of(requestId), atMillis, Outcome.SUCCEEDED, "")));
    }

    /** Of a deployment that runs the last of these. */
    static Versions of(List<HistoryEntry> history) {
        HistoryEntry current = history.getLast();
        return new Versions(current.version(), current.overrides(), history);
    }

    /** Of a deployment that runs nothing, because the last of these is unreleased. */
    static Versions ofUnreleased(List<HistoryEntry> history, Version last) {
        return new Versions(0, last.overrides(), history)
                .withFirstStart(Optional.of(new FirstStart(List.of(), Optional.of(last))));
    }

    /** The version that a request has made or cancelled. */
    public Optional<HistoryEntry> entryOf(String requestId) {
        return history.stream().filter(entry -> entry.requestIds().contains(requestId)).findFirst();
    }

    /** The entry of the current version if no update has found that healthy: it is the first, or was kept. None in an update. */
    public Optional<HistoryEntry> unjudgedFirst() {
        return history.stream().filter(entry -> entry.version() == number && update.isEmpty())
                .filter(entry -> number == 1 || !entry.error().isEmpty()).findFirst();
    }

    /** See {@link FirstStart#unreleased}. */
    public Optional<Version> unreleased() {
        return firstStart.flatMap(FirstStart::unreleased);
    }

    Versions withFirstStart(Optional<FirstStart> other) {
        return new Versions(number, overrides, update, staged, history, other, done);
    }

    Versions withDone(List<DoneCopy> others) {
        return new Versions(number, overrides, update, staged, history, firstStart, others);
    }

    /** The done copies that one of the versions still has. */
    List<DoneCopy> stillDone(Version current) {
        return done.stream().filter(copy -> copy.isIn(current)
                || update.map(Update::target).or(() -> staged).filter(copy::isIn).isPresent()).toList();
    }

    /** Of the version on which the next one builds. */
    private int latestNumber() {
        return unreleased().map(Version::number).orElse(number);
    }

    Versions withFirstError(String error) {
        return new Versions(number, overrides, update, staged, history.stream()
                .map(entry -> entry.version() == number ? entry.ended(entry.outcome(), error) : entry).toList(),
                firstStart, done);
    }

    /** The number of the version that was live before the current one; 0 if there is none. A restart does not count. */
    public int previous() {
        return history.reversed().stream().filter(HistoryEntry::wasLive).dropWhile(HistoryEntry::isRestart)
                .skip(number == 0 ? 0 : 1).findFirst().map(HistoryEntry::version).orElse(0);
    }

    /** See {@link HistoryEntry#dataOfVersion}. */
    public int dataOfVersion(int version) {
        return history.stream().filter(entry -> entry.version() == version).mapToInt(HistoryEntry::dataOfVersion).findAny()
                .orElse(0);
    }

    int nextNumber() {
        return history.isEmpty() ? 1 : history.getLast().version() + 1;
    }

    /** Also into its entry, so that a rollback finds the overrides that the version had at its end. */
    Versions withCurrent(Version current) {
        return new Versions(current.number(), current.overrides(), update, staged, history.stream()
                .map(entry -> entry.version() == current.number() ? entry.withOverrides(current.overrides()) : entry).toList(),
                firstStart, done);
    }

    Versions with(Optional<Update> otherUpdate, Optional<Version> otherStaged) {
        return new Versions(number, overrides, otherUpdate, otherStaged, history, firstStart, done);
    }

    Versions started(Update next, String requestId, long atMillis) {
        Version target = next.target();
        List<HistoryEntry> entries = new ArrayList<>(history);
        if (entries.size() >= MAX_HISTORY) {
            Predicate<HistoryEntry> wayBack = entry -> entry.wasLive() && !entry.isRestart();
            boolean spareLive = entries.stream().filter(wayBack).count() <= MIN_LIVE_ENTRIES;
            entries.remove(entries.stream()
                    .filter(entry -> entry.version() != latestNumber() && !(spareLive && wayBack.test(entry)))
                    .findFirst().orElseThrow());
        }
        entries.add(new HistoryEntry(target.number(), next.cause(), target.packageDigest(), target.overrides(),
                List.of(requestId), atMillis, Outcome.RUNNING, "").withOrigin(inheritedOrigin(next)));
        return new Versions(number, overrides, Optional.of(next), Optional.empty(), entries, firstStart, done);
    }

    /** The other causes name their origin themselves. */
    private BuildOrigin inheritedOrigin(Update next) {
        return switch (next.cause()) {
            case SET -> originOf(latestNumber(), next.target().packageDigest());
            case SWAP -> originOf(staged.map(Version::number).orElse(0), next.target().packageDigest());
            case DEPLOY, STAGE, ROLLBACK -> BuildOrigin.NONE;
        };
    }

    /** None unless that version has this package. */
    public BuildOrigin originOf(int version, String packageDigest) {
        return history.stream().filter(entry -> entry.version() == version && entry.packageDigest().equals(packageDigest))
                .map(HistoryEntry::origin).findAny().orElse(BuildOrigin.NONE);
    }

    Versions withLastEntry(UnaryOperator<HistoryEntry> change) {
        List<HistoryEntry> entries = new ArrayList<>(history);
        entries.add(change.apply(entries.removeLast()));
        return new Versions(number, overrides, update, staged, entries, firstStart, done);
    }
}
