package io.lazuli.database.archive;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.StoredJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The contents of an archive, stored as its blob {@code head}. Blobs that it does not reference are garbage. This is a stored
 * form. Pure.
 *
 * @param name under which people find the archive
 * @param innerName of the database within the base backups
 * @param beganMillis when the archive was made
 * @param timeline of the only primary that may add to it
 * @param stretches the oldest first. Only the last one grows
 * @param pendingBase the id of a base backup under way, or empty
 * @param goneMillis when the database was first missed in the catalog; 0 until then
 */
public record ArchiveManifest(String name, String innerName, String project, int majorVersion, long beganMillis, int timeline,
                   List<WalRange> stretches, String pendingBase, long goneMillis, Outcome failure, Outcome test) {

    /** @param problem a sentence; empty for a success */
    public record Outcome(long atMillis, String problem) {

        static final Outcome NONE = new Outcome(0, "");
    }

    static ArchiveManifest of(Definition database, long nowMillis) {
        return new ArchiveManifest(
                database.name(), database.name(), database.project(), database.majorVersion(), nowMillis, 0, List.of(),
                "", 0,
                Outcome.NONE, Outcome.NONE);
    }

    public static ArchiveManifest of(byte[] bytes) {
        return StoredJson.read(new String(bytes, StandardCharsets.UTF_8), ArchiveManifest.class);
    }

    public byte[] bytes() {
        return StoredJson.write(this).getBytes(StandardCharsets.UTF_8);
    }

    /** As an archive that a backup has brought back. It is kept for a whole retention from then. */
    public ArchiveManifest adoptedBy(String newName, String newProject) {
        return new ArchiveManifest(
                newName, innerName, newProject, majorVersion, beganMillis, timeline, stretches, "", 0, Outcome.NONE,
                test);
    }

    Optional<WalRange> last() {
        return stretches.isEmpty() ? Optional.empty() : Optional.of(stretches.getLast());
    }

    /** The time up to which the last WAL range has all commits. */
    long untilMillis() {
        return last().map(WalRange::untilMillis).orElse(0L);
    }

    List<ArchiveApi.Span> ranges() {
        return stretches.stream().flatMap(walRange -> walRange.range().stream()).toList();
    }

    /** The newest WAL range from which that time can be restored. */
    Optional<WalRange> covering(long millis) {
        return stretches.reversed().stream().filter(walRange -> walRange.range()
                .filter(range -> range.fromMillis() <= millis && millis <= range.toMillis()).isPresent()).findFirst();
    }

    long sizeBytes() {
        return stretches.stream().mapToLong(WalRange::sizeBytes).sum();
    }

    /** @throws DatabaseException if a later primary has taken the archive over */
    ArchiveManifest claimedBy(int primaryTimeline) {
        if (primaryTimeline < timeline) {
            throw new DatabaseException(Reason.BUSY, "a later primary has taken over the archive");
        }
        return primaryTimeline == timeline ? this
                : new ArchiveManifest(
                        name, innerName, project, majorVersion, beganMillis, primaryTimeline, stretches, "", goneMillis,
                        failure, test);
    }

    /** Starts a new WAL range, and drops those without a base backup. */
    ArchiveManifest begun(WalRange next) {
        return with(Stream.concat(stretches.stream().filter(old -> !old.bases().isEmpty() && !old.id().equals(next.id())),
                Stream.of(next)).toList(), "");
    }

    ArchiveManifest withLast(UnaryOperator<WalRange> change) {
        return with(Stream.concat(stretches.stream().limit(stretches.size() - 1L), Stream.of(change.apply(stretches.getLast())))
                .toList(), pendingBase);
    }

    ArchiveManifest expecting(String baseId) {
        return with(stretches, baseId);
    }

    /** Adds the base backup only if it is still the pending one. */
    ArchiveManifest withBase(WalRange.Base base) {
        return base.id().equals(pendingBase) ? withLast(last -> last.withBase(base)).expecting("") : this;
    }

    /** Drops what no time since the cutoff needs. */
    ArchiveManifest pruned(long cutoffMillis) {
        return with(stretches.stream().filter(each -> each.equals(stretches.getLast()) || each.untilMillis() >= cutoffMillis)
                .map(each -> each.pruned(cutoffMillis)).toList(), pendingBase);
    }

    /** A failure keeps the time at which it has begun. An empty problem ends it. */
    ArchiveManifest failing(String problem, long nowMillis) {
        Outcome next = problem.isEmpty() ? Outcome.NONE
                : new Outcome(failure.problem().isEmpty() ? nowMillis : failure.atMillis(), problem);
        return new ArchiveManifest(
                name, innerName, project, majorVersion, beganMillis, timeline, stretches, pendingBase, goneMillis, next,
                test);
    }

    ArchiveManifest tested(Outcome outcome) {
        return new ArchiveManifest(
                name, innerName, project, majorVersion, beganMillis, timeline, stretches, pendingBase, goneMillis,
                failure, outcome);
    }

    /** A date that is too early must not shorten the retention. */
    ArchiveManifest gone(long nowMillis) {
        return goneMillis != 0 ? this
                : new ArchiveManifest(name, innerName, project, majorVersion, beganMillis, timeline, stretches, "",
                        Math.max(nowMillis, untilMillis()), failure, test);
    }

    private ArchiveManifest with(List<WalRange> next, String nextPendingBase) {
        return new ArchiveManifest(
                name, innerName, project, majorVersion, beganMillis, timeline, next, nextPendingBase, goneMillis, failure,
                test);
    }
}
