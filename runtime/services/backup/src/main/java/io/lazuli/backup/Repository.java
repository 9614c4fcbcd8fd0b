package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.work.Throttle;
import java.util.List;
import java.util.function.Consumer;

/**
 * The backups in one destination. Calls block and fail with {@link BackupException}. Several processes may use a destination at a
 * time. An interrupt of the calling thread ends a run: it gives up its lock and its checkpoint, and fails with the flag still
 * set. The caller closes the destination. Jackson can print all results as they are.
 */
public final class Repository {

    private final Destination destination;
    private final Tuning tuning;

    public Repository(Destination destination) {
        this(destination, Tuning.standard());
    }

    Repository(Destination destination, Tuning tuning) {
        this.destination = destination;
        this.tuning = tuning;
    }

    /** Adds a generation. What the destination has, also from an interrupted backup, is not sent again. Removes nothing. */
    public BackupResult backup(BackupSource source, BackupRequest request, Consumer<Progress> progress) {
        return new BackupRun(context(request.rateBytesPerSecond(), progress), source, request).run();
    }

    /** Names the destination without any secret. */
    public String place() {
        return destination.toString();
    }

    public boolean isEmpty() {
        return Manifests.ids(destination).isEmpty();
    }

    public GenerationList list() {
        Manifests manifests = Manifests.read(destination);
        return new GenerationList(
                manifests.readable().stream().map(Manifests.Found::generation).toList(),
                List.copyOf(manifests.whyUnreadable().values()));
    }

    /**
     * Reads everything, compares checksums, and checks that all that a generation names is there. Notes what is damaged, so that
     * the next backup sends it again.
     *
     * @param rateBytesPerSecond 0 for no bound
     */
    public VerifyResult verify(long rateBytesPerSecond, Consumer<Progress> progress) {
        return new Verification(context(rateBytesPerSecond, progress)).run();
    }

    /**
     * Keeps the newest {@code keep} whole generations of each cloud and selection, and at most twice as many with gaps. Removes
     * what none of them needs. Does not wait for other runs: see {@link PruneResult#deferred()}.
     *
     * @param keep 1 or more
     */
    public PruneResult prune(int keep, Consumer<Progress> progress) {
        if (keep < 1) {
            throw new BackupException(BackupException.Reason.FAILED, "at least 1 generation must be kept, not " + keep);
        }
        return new Removal(context(0, progress), keep).run();
    }

    /**
     * The same request after a failure goes on with the items that are not finished.
     *
     * @throws BackupException with {@code EXISTS}, before anything is written, if items exist and may not be replaced
     */
    public RestoreResult restore(RestoreTarget target, RestoreRequest request, Consumer<Progress> progress) {
        return RestoreRun.run(context(request.rateBytesPerSecond(), progress), target, request);
    }

    private RunContext context(long rateBytesPerSecond, Consumer<Progress> progress) {
        return new RunContext(
                destination, tuning, new Throttle(tuning.ticker(), rateBytesPerSecond), new Reporter(progress, tuning.ticker()));
    }
}
