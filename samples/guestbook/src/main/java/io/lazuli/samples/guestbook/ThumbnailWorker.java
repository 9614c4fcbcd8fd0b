package io.lazuli.samples.guestbook;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.WorkerRole;
import io.lazuli.samples.guestbook.Entry.Thumbnail;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The role {@code worker}: makes the thumbnail of each entry that a message names. The message is deleted last, so after a
 * crash another instance receives it. If storage stays away, the exception ends the instance and the cloud starts it again.
 */
public final class ThumbnailWorker implements WorkerRole {

    /** A message that comes back more often is a poison message: its picture ends or hangs every worker that tries it. */
    static final int MAX_DELIVERIES = 5;

    /** If the work takes longer, two workers make the same thumbnail, which does no harm. */
    private static final Duration VISIBILITY = Duration.ofSeconds(10);
    /** Well below {@code heartbeat} in service.conf. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    @Override
    public void run(RoleContext context) throws IOException {
        Guestbook book = Guestbook.of(context);
        book.queue().createIfAbsent();
        while (!context.stopping()) {
            context.heartbeat();
            for (RoleQueue.Message message : book.queue().receive(1, VISIBILITY, MAX_WAIT)) {
                process(message, book, context.logger());
            }
        }
    }

    static void process(RoleQueue.Message message, Guestbook book, System.Logger log) throws IOException {
        Optional<Entry> entry = book.entry(message.text());
        if (entry.isEmpty()) {
            log.log(WARNING, "dropped message " + message.id() + ", which names no entry");
        } else if (entry.get().thumbnail() == Thumbnail.PENDING) {
            Thumbnail result = message.dequeueCount() > MAX_DELIVERIES
                    ? giveUp(entry.get(), MAX_DELIVERIES + " attempts did not finish", log)
                    : makeThumbnail(entry.get(), book.storage(), log);
            book.update(entry.get().with(result));
        }
        book.queue().delete(message);
    }

    private static Thumbnail makeThumbnail(Entry entry, Storage storage, System.Logger log) throws IOException {
        Optional<Storage.Blob> found = storage.openBlob(entry.pictureBlob());
        if (found.isEmpty()) {
            return giveUp(entry, "its picture was deleted", log);
        }
        try (Storage.Blob picture = found.get()) {
            byte[] content = picture.content().readNBytes(Picture.MAX_BYTES);
            if (content.length != picture.sizeBytes()) {
                throw new IOException("got only a part of " + entry.pictureBlob());
            }
            storage.putBlob(entry.thumbnailBlob(), "image/jpeg", Thumbnails.of(content));
        } catch (Thumbnails.BadPictureException e) {
            return giveUp(entry, e.getMessage(), log);
        }
        log.log(INFO, "made the thumbnail of entry " + entry.id());
        return Thumbnail.READY;
    }

    private static Thumbnail giveUp(Entry entry, String reason, System.Logger log) {
        log.log(WARNING, "entry " + entry.id() + " gets no thumbnail: " + reason);
        return Thumbnail.FAILED;
    }
}
