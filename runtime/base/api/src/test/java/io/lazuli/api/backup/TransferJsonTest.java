package io.lazuli.api.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testsupport.TestSeed;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TransferJsonTest {

    @Test
    void anyTextAndNumberComesBack() {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        for (int i = 0; i < 500; i++) {
            StringBuilder letters = new StringBuilder("\uD83D\uDE00");
            random.ints(8, 0, random.nextBoolean() ? 0x80 : 0xD800).forEach(letters::appendCodePoint);
            String text = letters.toString();
            double fraction = random.nextGaussian() * Math.pow(10, random.nextInt(600) - 300);
            long number = random.nextLong();
            Entry entry = new Entry(text + "\uD800", TransferJson.object().put(text, fraction).put("long", number),
                    List.of(new Content("a-1", Long.MAX_VALUE)));

            Page<Entry> page = TransferJson.page(
                    travel(TransferJson.toJson(new Page<>(List.of(entry), text), TransferJson::toJson)), TransferJson::entry);

            Entry read = page.values().getFirst();
            assertEquals(List.of(text, entry.key(), entry.contents(), fraction, number), List.of(page.next(), read.key(),
                    read.contents(), read.value().path(text).doubleValue(), read.value().get("long").longValue()),
                    "seed " + seed);
        }
    }

    @Test
    void itemsAndOptionsComeBack() {
        Item item = new Item(ItemKind.ACCOUNT, "a", "a",
                TransferJson.object().put("x", "y"), TransferJson.object().put("k", "s"), "7");
        Checkpoint.Info info = new Checkpoint.Info("home", Instant.EPOCH, Instant.ofEpochSecond(1, 1), List.of("a", "b"));
        RestoreOptions options = new RestoreOptions("a-1", Instant.EPOCH, true);

        assertEquals(item, TransferJson.item(travel(TransferJson.toJson(item))));
        assertEquals(info, TransferJson.info(travel(TransferJson.toJson(info))));
        assertEquals(options, TransferJson.options(travel(TransferJson.toJson(options))));
    }

    @Test
    void aRefusalNamesTheField() {
        JsonNode json = TransferJson.parse("{\"id\":\"../x\",\"lengthBytes\":1}".getBytes(StandardCharsets.UTF_8));

        assertTrue(assertThrows(BackupException.class, () -> TransferJson.content(json)).getMessage().contains("'id'"));
        assertTrue(assertThrows(BackupException.class, () -> TransferJson.entry(json)).getMessage().contains("'key'"));
    }

    private static JsonNode travel(JsonNode json) {
        return TransferJson.parse(TransferJson.bytes(json));
    }
}
