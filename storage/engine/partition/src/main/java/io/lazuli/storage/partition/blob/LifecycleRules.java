package io.lazuli.storage.partition.blob;

import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.properties.AccessTier;
import io.lazuli.storage.partition.properties.BlobKind;
import io.lazuli.storage.partition.properties.LifecycleRule;
import io.lazuli.storage.partition.properties.LifecycleRule.Ages;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what an account's rules want done with one state of a blob. Where several are due, the one that costs least to keep wins. */
public final class LifecycleRules {

    private static final long MILLIS_OF_DAY = 86_400_000;
    private static final String SYSTEM_CONTAINER_PREFIX = "$";

    /** In the order in which they win. */
    public enum Action {
        DELETE,
        TO_ARCHIVE,
        TO_COLD,
        TO_COOL
    }

    private LifecycleRules() {}

    /** Empty if there is nothing to do, or if it would be refused anyway. */
    public static Optional<Action> due(
            List<LifecycleRule> rules, String container, List<LifecyclePause> pauses, BlobState state, long nowMillis) {
        if (!state.exists() || state.copy() != null && state.copy().status() == BlobState.CopyStatus.PENDING) {
            return Optional.empty();
        }
        // A kept version has its own end, counted from when it was replaced.
        if (container.startsWith(SYSTEM_CONTAINER_PREFIX) || state.kept() != null) {
            return Optional.empty();
        }
        return rules.stream()
                .filter(rule -> rule.enabled() && rule.kinds().contains(state.kind()))
                .filter(rule -> matches(rule, container + "/" + state.name()))
                .filter(rule -> state.tags().entrySet().containsAll(rule.tags().entrySet()))
                .flatMap(rule -> dueBy(rule, pauses, state, nowMillis))
                .min(Action::compareTo);
    }

    /** Hold while a state is as it was judged. Tags are named, too, because they change without the ETag. */
    public static BlobConditions unchanged(BlobState state) {
        // Tags cannot contain quotation marks.
        String tags = state.tags().entrySet().stream()
                .map(tag -> "\"" + tag.getKey() + "\" = '" + tag.getValue() + "'")
                .collect(Collectors.joining(" AND "));
        return new BlobConditions(List.of(state.etag()), null, null, null, tags.isEmpty() ? null : tags, null);
    }

    private static boolean matches(LifecycleRule rule, String path) {
        return rule.prefixes().isEmpty() || rule.prefixes().stream().anyMatch(path::startsWith);
    }

    private static Stream<Action> dueBy(LifecycleRule rule, List<LifecyclePause> pauses, BlobState state, long nowMillis) {
        if (state.snapshotTicks() != 0) {
            return due(rule.snapshot(), state.snapshotTicks(), pauses, state, nowMillis).stream();
        }
        if (isFormerVersion(state)) {
            return due(rule.version(), state.versionTicks(), pauses, state, nowMillis).stream();
        }
        return Stream.concat(
                due(rule.baseBlob(), state.modifiedTicks(), pauses, state, nowMillis).stream(),
                due(rule.baseBlobByCreation(), state.createdTicks(), pauses, state, nowMillis).stream());
    }

    private static boolean isFormerVersion(BlobState state) {
        return state.versionTicks() != 0 && !state.isCurrentVersion();
    }

    private static Optional<Action> due(
            Ages ages, long sinceTicks, List<LifecyclePause> pauses, BlobState state, long nowMillis) {
        long age = LifecyclePause.ageMillis(pauses, Ticks.toEpochMillis(sinceTicks), nowMillis);
        if (isOver(ages.deleteDays(), age) && mayBeDeleted(state, nowMillis)) {
            return Optional.of(Action.DELETE);
        }
        AccessTier tier = state.tier() == null ? AccessTier.HOT : state.tier();
        if (state.kind() != BlobKind.BLOCK || tier == AccessTier.ARCHIVE) {
            return Optional.empty();
        }
        if (isOver(ages.toArchiveDays(), age)) {
            return Optional.of(Action.TO_ARCHIVE);
        }
        if (isOver(ages.toColdDays(), age)) {
            return tier == AccessTier.COLD ? Optional.empty() : Optional.of(Action.TO_COLD);
        }
        return isOver(ages.toCoolDays(), age) && tier == AccessTier.HOT ? Optional.of(Action.TO_COOL) : Optional.empty();
    }

    private static boolean mayBeDeleted(BlobState state, long nowMillis) {
        boolean isProtected = state.legalHold() || state.immutability() != null && state.immutability().untilMillis() > nowMillis;
        return !isProtected && state.snapshotCount() == 0;
    }

    private static boolean isOver(Integer days, long ageMillis) {
        return days != null && ageMillis > days * MILLIS_OF_DAY;
    }
}
