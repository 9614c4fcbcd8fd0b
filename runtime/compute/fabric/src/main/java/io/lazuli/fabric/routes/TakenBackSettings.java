package io.lazuli.fabric.routes;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the values set by hand whose change was lost with an undone update. It tells no values. Pure. */
final class TakenBackSettings {

    private static final Pattern KIND_OF_KEY = Pattern.compile("^([^.]+\\.)(?:settings|secrets|keys)\\.");
    private static final String OF_ALL_ROLES = Overrides.key(Overrides.ALL_ROLES, "");

    private TakenBackSettings() {}

    /** Each as {@code [ROLE.]KEY}, sorted. Empty once a later version has taken the place of the one that stayed. */
    static List<String> of(UpdateService.History history, HistoryEntry entry) {
        // The values of a first deploy stay even if its migration is undone.
        int staying = Math.max(1, Math.max(history.current(), history.unreleased()));
        boolean undone = entry.outcome() == Outcome.FAILED || entry.outcome() == Outcome.CANCELLED;
        // A swap that is undone leaves its version staged.
        if (!undone || entry.version() <= staying || entry.cause() == HistoryEntry.Cause.SWAP) {
            return List.of();
        }
        return history.versions().stream().filter(one -> one.version() == staying).findAny()
                .map(stayed -> changes(stayed.overrides(), entry.overrides())).orElse(List.of());
    }

    /** A count that the update lacks may have been set by {@code scale} since. */
    private static List<String> changes(Overrides before, Overrides wanted) {
        return Stream.concat(before.withoutCounts(role -> true).values().keySet().stream(), wanted.values().keySet().stream())
                .filter(key -> !Objects.equals(before.values().get(key), wanted.values().get(key)))
                .map(key -> KIND_OF_KEY.matcher(key).replaceFirst("$1"))
                .map(key -> key.startsWith(OF_ALL_ROLES) ? key.substring(OF_ALL_ROLES.length()) : key)
                .distinct().sorted().toList();
    }
}
