package io.lazuli.samples.guestbook;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.role.RoleMessage;
import io.lazuli.role.RoleQueue;
import io.lazuli.samples.guestbook.Entry.Thumbnail;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Signing a picture makes four writes, its thumbnail three more. */
class GuestbookTest {

    private static final int MAX_ATTEMPTS = 6;
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

    private final MemoryStorage storage = new MemoryStorage();
    private final Guestbook book = new Guestbook(storage, storage);
    private final Signature ada = signature("Ada", image("png", 4, 3));
    private final Signature bob = signature("Bob", image("png", 3, 4));

    private static final class Crash extends RuntimeException {}

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void aRepeatAfterACrashAtAnyPointLeavesOneEntryWithItsThumbnail(int writes) throws IOException {
        crashAfter(writes);
        book.sign(ada, NOW.plusSeconds(1));
        work();
        assertOnlyEntryIs(ada);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void withoutARepeatACrashLeavesAWholeEntryOrNone(int writes) throws IOException {
        crashAfter(writes);
        work();
        assertEquals(writes < 3 ? List.of() : List.of(Thumbnail.READY), thumbnails());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void requestsThatOvertakeEachOtherAgreeOnOneEntry(int writes) throws IOException {
        storage.afterWrites(writes, () -> assertDoesNotThrow(() -> {
            book.sign(bob, NOW.plusSeconds(1));
            work();
        }));
        Signature winner = writes == 1 ? bob : ada;
        assertEquals(winner.name(), book.sign(ada, NOW).name());
        assertOnlyEntryIs(winner);
    }

    @Test
    void aRepeatWithOtherContentChangesNothing() throws IOException {
        Entry first = book.sign(ada, NOW);
        work();
        Map<String, byte[]> blobs = Map.copyOf(storage.blobs);
        assertEquals(first.with(Thumbnail.READY), book.sign(bob, NOW.plusSeconds(1)));
        assertEquals(blobs, storage.blobs);
        assertOnlyEntryIs(ada);
    }

    @Test
    void pagesAreNewestFirstAndDoNotShiftWhenSomebodySigns() throws IOException {
        List<Entry> signed = new ArrayList<>();
        for (int i = 0; i < 2 * Guestbook.PAGE_ENTRIES; i++) {
            signed.addFirst(book.sign(new Signature("visitor-" + i, "Ada", "", Optional.empty()), NOW.plusMillis(i)));
        }
        Guestbook.Page first = book.page("");
        book.sign(ada, NOW.plusSeconds(1));
        assertEquals(signed.subList(0, Guestbook.PAGE_ENTRIES), first.entries());
        assertEquals(new Guestbook.Page(signed.subList(Guestbook.PAGE_ENTRIES, signed.size()), ""), book.page(first.next()));
    }

    @ParameterizedTest
    @CsvSource({"jpeg,1280,960,640,480", "png,1,4096,1,640", "gif,30,20,30,20"})
    void aThumbnailKeepsTheShapeAndNeverGrows(String format, int width, int height, int newWidth, int newHeight)
            throws Exception {
        BufferedImage small = ImageIO.read(new ByteArrayInputStream(Thumbnails.of(image(format, width, height))));
        assertEquals(List.of(newWidth, newHeight), List.of(small.getWidth(), small.getHeight()));
    }

    static List<byte[]> badPictures() {
        return List.of(new byte[] {'G', 'I', 'F', 'T'}, Arrays.copyOf(image("png", 90, 90), 50),
                image("png", Thumbnails.MAX_SOURCE_SIDE_PIXELS + 1, 1));
    }

    @ParameterizedTest
    @MethodSource("badPictures")
    void aBadPictureLeavesItsEntryWithoutAThumbnail(byte[] picture) throws IOException {
        book.sign(signature("Ada", picture), NOW);
        work();
        assertEquals(List.of(Thumbnail.FAILED), thumbnails());
    }

    @Test
    void poisonMessagesAndForeignOnesLeaveTheQueue() throws IOException {
        book.sign(ada, NOW);
        storage.put("what's this?");
        storage.put("no-such-entry");
        for (int i = 0; i < MAX_ATTEMPTS - 1; i++) {
            storage.receive(1, Duration.ZERO);
        }
        work();
        assertEquals(List.of(Thumbnail.FAILED), thumbnails());
    }

    private void crashAfter(int writes) {
        storage.afterWrites(writes, () -> {
            throw new Crash();
        });
        assertThrows(Crash.class, () -> {
            book.sign(ada, NOW);
            work();
        });
    }

    private void work() throws IOException {
        for (long left = storage.approximateMessageCount(); left > 0; left--) {
            RoleQueue.Message received = storage.receive(1, Duration.ZERO).getFirst();
            RoleMessage message = new RoleMessage(received.id(), received.text(), received.dequeueCount(), MAX_ATTEMPTS);
            ThumbnailWorker.process(message, book, System.getLogger("worker"));
            storage.delete(received);
        }
        assertEquals(0, storage.approximateMessageCount());
    }

    private List<Thumbnail> thumbnails() throws IOException {
        return book.page("").entries().stream().map(Entry::thumbnail).toList();
    }

    private void assertOnlyEntryIs(Signature signature) throws IOException {
        assertEquals(List.of(Thumbnail.READY), thumbnails());
        Entry entry = book.page("").entries().getFirst();
        byte[] picture = signature.picture().orElseThrow().content();
        assertEquals(signature.name(), entry.name());
        assertArrayEquals(picture, storage.blobs.get(entry.pictureBlob()));
        assertArrayEquals(assertDoesNotThrow(() -> Thumbnails.of(picture)), storage.blobs.get(entry.thumbnailBlob()));
    }

    private static Signature signature(String name, byte[] picture) {
        return new Signature("the-same-id", name, "Hello", Optional.of(new Picture("image/png", picture)));
    }

    private static byte[] image(String format, int width, int height) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertDoesNotThrow(() -> ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB), format, out));
        return out.toByteArray();
    }
}
