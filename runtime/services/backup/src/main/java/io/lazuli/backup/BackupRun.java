package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Checkpoint;
import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.PackFiles;
import io.lazuli.backup.pack.PackWriter;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Renewal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/** One backup. Each try takes a checkpoint of its own, and reuses what earlier ones have written. */
final class BackupRun {

    static final int MAX_TRIES = 5;

    private final RunContext context;
    private final Destination destination;
    private final BackupSource source;
    private final List<String> selection;
    private final Optional<SecretBox> box;
    private final LongAdder readBytes = new LongAdder();
    private long writtenBytes;
    private int packs;

    BackupRun(RunContext context, BackupSource source, BackupRequest request) {
        this.context = context;
        this.destination = context.destination();
        this.source = source;
        this.selection = request.accounts();
        this.box = request.passphrase().map(passphrase -> SecretBox.create(passphrase, context.tuning().keyIterations()));
    }

    BackupResult run() {
        destination.create();
        try (RunLock lock = new RunLock(context, RunLock.Purpose.BACKUP)) {
            for (int tries = 1; ; tries++) {
                try {
                    return attempt(lock);
                } catch (BackupException e) {
                    if (e.reason() != Reason.GONE) {
                        throw e;
                    }
                    if (tries == MAX_TRIES) {
                        throw new BackupException(
                                Reason.GONE, "the backup was begun " + MAX_TRIES + " times; at last: " + e.getMessage(), e);
                    }
                }
            }
        }
    }

    private BackupResult attempt(RunLock lock) {
        context.reporter().begin(0);
        context.reporter().advance(selection.isEmpty() ? "storing volumes and taking a checkpoint" : "taking a checkpoint", 0);
        Catalog catalog = Catalog.load(destination);
        PackWriter writer = new PackWriter(destination, lock.run(), packs, context.tuning().packBytes());
        PieceSink sink = new PieceSink(catalog, writer);
        Manifest manifest;
        Set<String> reliedOn;
        try (writer) {
            try {
                manifest = export(lock.run(), sink);
            } catch (BackupException e) {
                if (!Thread.currentThread().isInterrupted()) {
                    // What was read need not be read again by the next try.
                    Interrupts.cleanUp(writer::flush);
                }
                throw e;
            }
            reliedOn = sink.flush();
        } finally {
            packs += writer.packs().size();
            writtenBytes += writer.writtenBytes();
        }
        String id = publish(manifest, reliedOn);
        Interrupts.cleanUp(() -> forgetUnfinished(lock, manifest.series()));
        return new BackupResult(manifest.describe(id), readBytes.sum(), writtenBytes, sink.reusedBytes());
    }

    private Manifest export(String run, PieceSink sink) {
        Checkpoint checkpoint =
                context.tuning().retry().get(selection.isEmpty() ? source::checkpoint : source::checkpointOfAccounts);
        Renewal renewal = new Renewal(context.tuning().renewalPeriod(), checkpoint::renew);
        try (renewal; Export export = new Export(context, source, checkpoint, sink, box, readBytes)) {
            Checkpoint.Info info = context.tuning().retry().get(checkpoint::info);
            for (String account : selection) {
                if (!info.accounts().contains(account)) {
                    throw new BackupException(Reason.FAILED, "the cloud has no account '" + account + "'");
                }
            }
            Unfinished.write(destination, Manifest.seriesOf(info.cloud(), selection), run);
            return export.run(run, info, selection);
        } finally {
            Interrupts.cleanUp(checkpoint::close);
        }
    }

    /**
     * The second look makes a backup safe even if its lock had run out: a removal that retires one of these packs after that look
     * finds the manifest before it deletes anything.
     */
    private String publish(Manifest manifest, Set<String> reliedOn) {
        if (PackFiles.list(destination).areUsable(reliedOn)) {
            String id = Manifests.write(destination, manifest);
            if (PackFiles.list(destination).areUsable(reliedOn)) {
                return id;
            }
            destination.delete(Manifests.fileOf(id));
        }
        throw new BackupException(Reason.GONE, "packs that the backup relied on were removed or found damaged meanwhile");
    }

    /** The new generation replaces the interrupted backups of its series. */
    private void forgetUnfinished(RunLock lock, String series) {
        List<Unfinished> notes = Unfinished.list(destination);
        List<String> running = lock.others().holders().stream().map(RunLock.Holder::run).toList();
        for (Unfinished note : notes) {
            if (note.series().equals(series) && !running.contains(note.run())) {
                note.delete(destination);
            }
        }
    }
}
