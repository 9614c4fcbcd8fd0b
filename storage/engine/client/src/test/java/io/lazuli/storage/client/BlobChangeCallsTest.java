package io.lazuli.storage.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.client.BlobChangeCalls.Change;
import io.lazuli.storage.client.BlobChangeCalls.Kind;
import io.lazuli.storage.client.BlobChangeCalls.Page;
import io.lazuli.storage.client.BlobChangeCalls.Query;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BlobChangeCallsTest {

    private static final byte[] BODY = "W 0x1 2 3  a+b ü\nD - 0 4 %25%0A\nmore Ag\n".getBytes(UTF_8);
    private static final byte[] MOVE = "D - 0 4 a\n by user/a b\n later key\n to 0x2 %25 c\nend Ag\n".getBytes(UTF_8);

    @Test
    void aQueryNamesOnlyWhatDiffersFromTheDefaults() {
        assertEquals("/c?restype=container&comp=changes", Query.now("/c", "").request().resource());
        assertEquals("?restype=container&comp=changes&prefix=a%2B%20%2F&cursor=AQ&wait=60&maxresults=7",
                new Query("", "a+ /", "AQ", Duration.ofHours(1), 7).request().resource());
    }

    @Test
    void namesKeepTheirBlanksAndPlusSigns() throws IOException {
        assertEquals(new Page(List.of(new Change(" a+b ü", Kind.WRITTEN, "\"0x1\"", 2, Instant.ofEpochMilli(3)),
                new Change("%\n", Kind.DELETED, "", 0, Instant.ofEpochMilli(4))), "Ag", true), BlobChangeCalls.page(BODY));
    }

    @Test
    void provenanceBelongsToTheChangeBeforeItAndUnknownKeysAreSkipped() throws IOException {
        assertEquals(List.of(new Change("a", Kind.DELETED, "", 0, Instant.ofEpochMilli(4), "user/a b", Optional.empty(),
                Optional.of(new BlobChangeCalls.Peer("% c", "\"0x2\"")))), BlobChangeCalls.page(MOVE).changes());
    }

    @Test
    void anAnswerThatIsCutOffAnywhereIsRefused() {
        for (int length = 0; length < BODY.length; length++) {
            byte[] part = Arrays.copyOf(BODY, length);
            assertThrows(IOException.class, () -> BlobChangeCalls.page(part), new String(part, UTF_8));
        }
    }

    @Test
    void aDamagedAnswerGivesAPageOrNamesItsFault() {
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            byte[] whole = i % 2 == 0 ? BODY : MOVE;
            byte[] damaged = whole.clone();
            random.ints(2, 0, damaged.length).forEach(at -> damaged[at] = whole[random.nextInt(whole.length)]);
            try {
                assertTrue(BlobChangeCalls.page(damaged).changes().stream().noneMatch(change -> change.name().isEmpty()));
            } catch (IOException refused) {
                assertTrue(refused.getMessage().contains("change"), refused::getMessage);
            }
        }
    }
}
