package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.DamageException;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Retry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out what would keep an item from being restored, and changes no data of the cloud. Any thread. */
record ItemCheck(RunContext context, Catalog catalog, RestoreTarget target) {

    /** The obstacle of an item whose data cannot be read. A verification names the files. */
    static final String DAMAGED = "the backup is damaged: some of its data are missing or changed";

    /** Asks the cloud only. */
    Optional<String> quick(Item item, RestoreOptions options) {
        return context.tuning().retry().get(() -> target.obstacle(item, options));
    }

    /** Reads all bytes of the item from the backup. The cloud gets the package of a deployment, and judges that too. */
    Optional<String> thorough(StoredItem stored, Item item, RestoreOptions options) {
        try {
            List<Content> last = readAll(stored, "checking " + StoredItem.describe(item));
            boolean hasPackage = item.kind().equals(ItemKind.DEPLOYMENT) && !last.isEmpty();
            return hasPackage ? withPackage(last.getFirst(), item, options) : Optional.empty();
        } catch (DamageException e) {
            return Optional.of(DAMAGED);
        }
    }

    /** Returns the contents of the last entry. That of a deployment names its current package. */
    private List<Content> readAll(StoredItem stored, String activity) {
        List<Content> last = new ArrayList<>();
        for (String sha256 : stored.entries()) {
            Pieces.forEachLine(catalog, Pieces.entries(sha256), line -> {
                context.reporter().advance(activity, line.lengthBytes());
                List<Content> contents = TransferJson.entry(line.json()).contents();
                // The versions of a blob follow each other, and often share their contents.
                Set<Content> read = new HashSet<>(last);
                contents.stream().filter(read::add).forEach(content -> read(content, activity));
                last.clear();
                last.addAll(contents);
            });
        }
        return last;
    }

    private void read(Content content, String activity) {
        for (long part = 0; part < Pieces.parts(content); part++) {
            context.reporter().advance(activity, Pieces.readPart(catalog, content, part).length);
        }
    }

    private Optional<String> withPackage(Content content, Item item, RestoreOptions options) {
        Retry retry = context.tuning().retry();
        String handle = retry.get(() -> target.begin(item, options));
        try {
            retry.run(() -> new ContentStream(catalog, content, context.throttle()::pay).upload(target, handle));
            return quick(item, options);
        } catch (BackupException e) {
            Interrupts.check();
            if (e.reason() != Reason.FAILED) {
                throw e;
            }
            return Optional.of(e.getMessage());
        } finally {
            Interrupts.cleanUp(() -> target.abort(handle));
        }
    }
}
