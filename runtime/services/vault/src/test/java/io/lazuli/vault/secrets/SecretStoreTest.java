package io.lazuli.vault.secrets;

import static io.lazuli.kernel.Blocking.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.Samples;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.vault.secrets.SecretIndex.Version;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SecretStoreTest {

    /** Its generation 0 stores in clear. What an earlier generation has sealed is lost. */
    private static final class Ring implements Keyring {
        private int generation;
        private Runnable beforeNextSeal = () -> { };

        private String mark(String context) {
            return SEALED_PREFIX + generation + ":" + context + ":";
        }

        @Override
        public CompletionStage<String> seal(String context, String value) {
            Runnable step = beforeNextSeal;
            beforeNextSeal = () -> { };
            step.run();
            return CompletableFuture.completedStage(generation == 0 ? value : mark(context) + value);
        }

        @Override
        public CompletionStage<String> open(String context, String stored) {
            return Keyring.isSealed(stored) && !stored.startsWith(mark(context))
                    ? CompletableFuture.failedStage(new KeyringException(KeyringException.Reason.LOST, "lost"))
                    : CompletableFuture.completedStage(stored.replace(mark(context), ""));
        }

        @Override
        public int generation() {
            return generation;
        }
    }

    private final Ring ring = new Ring();
    private final SecretWriter writer = writerAt(FormatLevel.TEAMS);

    private SecretWriter writerAt(int level) {
        FormatLevel known = FormatLevel.at(level);
        return new SecretWriter(new SecretRows(new MemoryRowStore() {
            @Override
            public FormatLevel formatLevel() {
                return known;
            }
        }, ring, Runnable::run));
    }

    private int set(String name, String value) {
        return writer.set("shop", name, value, Set.of(2), 5).version().number();
    }

    private Optional<String> value(String name, int version) {
        return await(writer.rows().value("shop", name, version));
    }

    private List<Version> versions(String name) {
        return await(writer.rows().index("shop")).entry(name).versions();
    }

    private List<Item> backUp() {
        List<Item> items = new ArrayList<>();
        String cursor = "";
        do {
            Page<Item> page = transfer(writer).items(new FrozenRows(writer.rows().store(), List.of(0), 0), "", cursor);
            items.addAll(page.values());
            cursor = page.next();
        } while (!cursor.isEmpty());
        return items;
    }

    private static SecretTransfer transfer(SecretWriter to) {
        return new SecretTransfer(to, project -> true, Clock.system());
    }

    private static void restore(SecretWriter to, Item item) {
        transfer(to).finish(item.name(), item, new RestoreOptions("id", Instant.EPOCH, true));
    }

    @Test
    void oldVersionsGoUnlessADeploymentHasThem() {
        IntStream.rangeClosed(1, 14).forEach(number -> assertEquals(number, set("db", "v" + number)));
        assertEquals(14, set("db", "v14"));
        assertEquals(List.of(2, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14), versions("db").stream().map(Version::number).toList());
        assertEquals(Optional.of("v2"), value("db", 2));
        assertEquals(Optional.empty(), value("db", 4));
    }

    @Test
    void aNumberNeverStandsForTwoValues() {
        set("db", "old");
        assertTrue(writer.remove("shop", "db"));
        assertFalse(writer.remove("shop", "db"));
        assertEquals(2, set("db", "new"));
        assertEquals(Optional.empty(), value("db", 1));
    }

    @Test
    void twoWritersAtOnceLoseNoVersion() {
        ring.beforeNextSeal = () -> set("db", "overtaking");
        assertEquals(2, set("db", "overtaken"));
        assertEquals(Optional.of("overtaking"), value("db", 1));
    }

    @Test
    void aRemovedProjectLeavesNothingAndTakesNothingOfAnother() {
        set("db", "mine");
        writer.set("shop2", "db", "theirs", Set.of(), 0);
        writer.forget("shop");
        assertEquals(Optional.empty(), value("db", 1));
        assertEquals(List.of("shop2/db"), backUp().stream().map(Item::name).toList());
    }

    @Test
    void limitsAreRefusedAndTheLargestIndexFitsItsRow() {
        assertThrows(ApiException.class, () -> writerAt(FormatLevel.WORKFLOWS).set("shop", "db", "x", Set.of(), 0));
        List<Version> all = IntStream.range(0, SecretIndex.MAX_VERSIONS)
                .mapToObj(number -> new Version(1_000_000 + number, 4_000_000_000_000L, false)).toList();
        TreeMap<String, SecretIndex.Entry> entries = new TreeMap<>();
        IntStream.range(0, SecretIndex.MAX_SECRETS + SecretIndex.MAX_REMOVED).forEach(n -> entries.put("%0128d".formatted(n),
                n < SecretIndex.MAX_SECRETS ? new SecretIndex.Entry(1, all, 0) : new SecretIndex.Entry(1, List.of(), n)));
        SecretIndex full = new SecretIndex(entries);
        assertTrue(full.toBytes().length < StoreLimits.MAX_VALUE_BYTES);
        assertEquals(full, SecretIndex.of(full.toBytes()));
        assertThrows(ApiException.class, () -> full.added("more", all.getFirst(), Set.of()));
        assertEquals(entries.size() - 1, full.removed(entries.firstKey()).entries().size());
    }

    @Test
    void upkeepBeginsWhatARequestHasLeftUntilNothingWaits() {
        set("db", "a");
        set("db", "b");
        List<Roll.State> answers = new ArrayList<>(List.of(Roll.State.WAITING, Roll.State.UPDATING, Roll.State.UPDATING));
        SecretRollout rollout = new SecretRollout(writer, project -> Map.of("cart", new Roll(answers.removeFirst(), 0, "")));
        IntStream.range(0, 3).forEach(round -> rollout.run());
        assertEquals(1, answers.size());
        set("db", "c");
        rollout.run();
        assertEquals(List.of(), answers);
    }

    @Test
    void theMetricsNameADeploymentWhileItIsHeld() {
        set("db", "a");
        set("db", "b");
        List<Roll.State> answers = new ArrayList<>(List.of(Roll.State.HELD, Roll.State.UPDATING));
        SecretRollout rollout = new SecretRollout(writer, project -> Map.of("cart", new Roll(answers.removeFirst(), 0, "")));
        rollout.run();
        rollout.run();
        assertEquals(List.of("lazuli.secrets shop 1.0", "lazuli.secrets.outdated cart 1.0"), sampled(rollout));
        set("db", "c");
        rollout.run();
        assertEquals(List.of("lazuli.secrets shop 1.0"), sampled(rollout));
        rollout.resign();
        assertEquals(List.of(), sampled(rollout));
    }

    private static List<String> sampled(SecretRollout rollout) {
        List<String> seen = new ArrayList<>();
        rollout.sample(new Samples() {
            @Override
            public void gauge(String name, String help, double value, String... labels) {
                seen.add(name + " " + labels[1] + " " + value);
            }

            @Override
            public void counter(String name, String help, double total, String... labels) {
                gauge(name, help, total, labels);
            }
        });
        return seen;
    }

    @Test
    void aRestoreThatGivesANumberAnotherValueMakesAVersionToRollTo() {
        set("db", "of the backup");
        Item db = backUp().getFirst();
        SecretWriter other = writerAt(FormatLevel.TEAMS);
        other.set("shop", "db", "which roles run with", Set.of(), 0);
        restore(other, db);
        restore(other, db);
        assertEquals(Optional.of(2), await(other.rows().newest("shop", "db")));
        assertEquals(Optional.of("of the backup"), await(other.rows().value("shop", "db", 2)));
    }

    @Test
    void clearValuesAreSealedOnceThereIsAKeyAndLostOnesCanBeSetAnew() {
        set("db", "a");
        ring.generation = 1;
        new SecretRollout(writer, project -> Map.of()).run();
        assertEquals(List.of(new Version(1, 5, true)), versions("db"));
        assertEquals(Optional.of("a"), value("db", 1));
        ring.generation = 2;
        assertTrue(backUp().getFirst().secrets().isEmpty());
        assertEquals(Optional.empty(), await(writer.rows().newest("shop", "db")));
        assertEquals(2, set("db", "a"));
    }

    @Test
    void aRestoreKeepsTheNumbersAndLeavesNewerVersionsToTheirDeployments() {
        IntStream.range(0, 6).forEach(number -> set("s" + number, "x"));
        set("db", "a");
        set("db", "b");
        List<Item> items = backUp();
        Item db = items.getFirst();
        assertEquals(7, items.size());
        assertEquals("{\"1\":\"a\",\"2\":\"b\"}", db.secrets().toString());

        SecretWriter empty = writerAt(FormatLevel.TEAMS);
        restore(empty, new Item(db.kind(), "", db.name(), db.properties(), TransferJson.object(), ""));
        assertFalse(transfer(empty).exists(db));
        assertEquals(3, empty.set("shop", "db", "given anew", Set.of(), 0).version().number());

        set("db", "c");
        restore(writer, db);
        restore(writer, db);
        assertEquals(List.of("a", "b", "c", "b"),
                versions("db").stream().map(version -> value("db", version.number()).orElseThrow()).toList());
    }
}
