package io.lazuli.fabric.api;

import java.util.List;

/**
 * A deployment as a backup holds it. Its roles are made again from its package, as in a rollback.
 *
 * @param versions those that were live, oldest first; the last one is the current one, or {@link #isUnreleased unreleased}
 * @param missingSettings keys of {@link Overrides} that the current version has lost, because secrets were left out
 * @param databases that the current version names. Only a backup needs them; a restore reads them from the package
 */
public record SavedDeployment(
        long createdAtMillis, List<HistoryEntry> versions, List<String> missingSettings, List<String> databases,
        BuildOptions buildOptions, boolean maintenance, List<AddedJob> addedJobs) {

    public SavedDeployment {
        versions = List.copyOf(versions);
        missingSettings = missingSettings.stream().distinct().sorted().toList();
        addedJobs = List.copyOf(addedJobs);
    }

    /** Whether a release without builds would lose a part of it. */
    public boolean usesBuilds() {
        return !buildOptions.equals(BuildOptions.NONE) || versions.stream().anyMatch(version -> version.origin().exists());
    }

    /** Whether the last version must not start before its {@code before-update} jobs have succeeded. */
    public boolean isUnreleased() {
        return current().outcome() == HistoryEntry.Outcome.FAILED;
    }

    public HistoryEntry current() {
        return versions.getLast();
    }
}
