package io.lazuli.samples.guestbook;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.samples.guestbook.Entry.Thumbnail;
import java.io.IOException;
import java.util.Optional;

/** The role {@code worker}: makes the thumbnail of each entry that a message names. A message that comes twice does no harm. */
public final class ThumbnailWorker implements QueueRole {

    private Guestbook guestbook;

    @Override
    public Optional<String> queueName(RoleContext context) {
        return Optional.of(Guestbook.nameOf(context));
    }

    @Override
    public void onStart(RoleContext context) {
        guestbook = Guestbook.of(context);
    }

    @Override
    public void onMessage(RoleMessage message, RoleContext context) throws IOException {
        process(message, guestbook, context.logger());
    }

    static void process(RoleMessage message, Guestbook book, System.Logger log) throws IOException {
        Optional<Entry> entry = book.entry(message.text());
        if (entry.isEmpty()) {
            log.log(WARNING, "dropped message " + message.id() + ", which names no entry");
        } else if (entry.get().thumbnail() == Thumbnail.PENDING) {
            // The picture may end every process that reads it. The last attempt only tells the page to stop waiting.
            Thumbnail result = message.isLastAttempt()
                    ? giveUp(entry.get(), (message.attempt() - 1) + " attempts did not finish", log)
                    : makeThumbnail(entry.get(), book.storage(), log);
            book.update(entry.get().with(result));
        }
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
