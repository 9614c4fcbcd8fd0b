package io.lazuli.fabric.api;

import java.util.List;

/**
 * A deployment as a backup holds it. Its roles are made again from its package, as in a rollback.
 *
 * @param versions those that were live, oldest first; the last one is the current one
 * @param missingSettings keys of {@link Overrides} that the current version has lost, because secrets were left out
 */
public record SavedDeployment(long createdAtMillis, List<HistoryEntry> versions, List<String> missingSettings) {

    public SavedDeployment {
        versions = List.copyOf(versions);
        missingSettings = missingSettings.stream().distinct().sorted().toList();
    }

    public HistoryEntry current() {
        return versions.getLast();
    }
}
