package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.RestoreRequest.ItemName;
import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.PackFiles;
import io.lazuli.testsupport.TestSeed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.function.Executable;

/** A small cloud with items of each kind, and a destination with small packs. */
abstract class RepositoryFixture {

    static final long SEED = TestSeed.get();
    static final String PASSPHRASE = "caf\u00e9 au lait";
    static final int PACK_BYTES = 16 << 10;
    static final int BLOB_BYTES = 3000;
    static final Consumer<Progress> QUIET = progress -> { };

    final Random random = new Random(SEED);
    final FakeTicker ticker = new FakeTicker();
    final MemoryDestination destination = new MemoryDestination(ticker);
    final MemoryCloud cloud = filled("home");

    /** What a restore is asked for. */
    final class RestoreOptions {

        String generation;
        String cloudName;
        Instant at;
        List<String> accounts = List.of();
        String as;
        List<ItemName> items = List.of();
        List<String> except = List.of();
        boolean replace;
        boolean partial;
        String passphrase = PASSPHRASE;
        boolean withoutSecrets;
        long rateBytesPerSecond;
        Destination from = destination;

        RestoreResult into(RestoreTarget target) {
            return on(from).restore(target, new RestoreRequest(Optional.ofNullable(generation), Optional.ofNullable(cloudName),
                    Optional.ofNullable(at), accounts, Optional.ofNullable(as), items, except, replace, partial,
                    Optional.ofNullable(passphrase), withoutSecrets, rateBytesPerSecond), QUIET);
        }

        Map<String, String> data() {
            MemoryCloud target = empty();
            into(target);
            return target.data();
        }
    }

    Repository on(Destination place) {
        return new Repository(place, new Tuning(PACK_BYTES, 1024, 10, Duration.ofDays(1), ticker));
    }

    MemoryCloud empty() {
        return new MemoryCloud("new", ticker);
    }

    MemoryCloud filled(String name) {
        MemoryCloud filled = new MemoryCloud(name, ticker);
        for (String account : List.of("shop", "wiki")) {
            filled.put(ItemKind.ACCOUNT, account, account, List.of());
            filled.put(ItemKind.QUEUE, account, "jobs", rows(account, 3));
        }
        filled.put(ItemKind.TABLE, "shop", "Orders", rows("order", 100));
        filled.put(ItemKind.CONTAINER, "shop", "photos", blobs(filled, 16));
        filled.put(ItemKind.DEPLOYMENT, "", "web", blobs(filled, 1));
        filled.put(ItemKind.BILLING, "", "usage", rows("hour", 2));
        return filled;
    }

    static List<Entry> rows(String prefix, int count) {
        List<Entry> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            rows.add(new Entry(prefix + i, TransferJson.object().put("text", "line\n\uD83D\uDE00 " + i)));
        }
        return rows;
    }

    List<Entry> blobs(MemoryCloud owner, int count) {
        List<Entry> blobs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            blobs.add(blob("blob" + i, owner.content(bytes(BLOB_BYTES))));
        }
        return blobs;
    }

    static Entry blob(String key, Content... contents) {
        return new Entry(key, TransferJson.object(), List.of(contents));
    }

    byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    List<Entry> photos() {
        return cloud.items.get("CONTAINER/shop/photos").entries();
    }

    void setPhotos(List<Entry> photos) {
        cloud.put(ItemKind.CONTAINER, "shop", "photos", photos);
    }

    /** Changes a bit of the blob's bytes in the destination. Returns the file. */
    String damage(Entry blob) {
        Catalog.Copy copy = Catalog.load(destination).copies(Pieces.part(blob.contents().getFirst(), 0)).getFirst();
        String file = PackFiles.archiveFile(copy.pack().name());
        destination.flip(file, copy.offset() + random.nextInt(copy.lengthBytes()));
        return file;
    }

    BackupResult backup(String... accounts) {
        return backup(cloud, destination, accounts);
    }

    BackupResult backup(BackupSource source, Destination place, String... accounts) {
        return on(place).backup(source, new BackupRequest(List.of(accounts), Optional.of(PASSPHRASE), 0), QUIET);
    }

    Map<String, String> restored(Destination place, String generation) {
        RestoreOptions restoreOptions = new RestoreOptions();
        restoreOptions.from = place;
        restoreOptions.generation = generation;
        return restoreOptions.data();
    }

    List<String> generations(Destination place) {
        return on(place).list().generations().stream().map(Generation::id).toList();
    }

    void assertWhole(Destination place) {
        assertEquals(List.of(), on(place).verify(0, QUIET).damages());
    }

    static BackupException assertRefused(String text, Executable call) {
        BackupException refusal = assertThrows(BackupException.class, call);
        assertTrue(refusal.getMessage().contains(text), refusal.getMessage());
        return refusal;
    }
}
