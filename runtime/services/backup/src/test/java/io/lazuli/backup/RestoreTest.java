package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.backup.RestoreRequest.ItemName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class RestoreTest extends RepositoryFixture {

    private final RestoreOptions restoreOptions = new RestoreOptions();
    private final MemoryCloud target = empty();

    @Test
    void nothingIsWrittenIfAnItemExistsUnlessItMayBeReplaced() {
        backup();
        target.put(ItemKind.DEPLOYMENT, "", "web", List.of());
        Map<String, String> before = target.data();

        assertEquals(Reason.EXISTS, assertRefused("deployment web", () -> restoreOptions.into(target)).reason());
        assertEquals(before, target.data());

        restoreOptions.replace = true;
        assertEquals(List.of("web"), restoreOptions.into(target).deployments());
        assertEquals(cloud.data(), target.data());
    }

    @Test
    void anAccountThatExistsIsKeptAndFilled() {
        backup();
        target.put(ItemKind.ACCOUNT, "shop", "shop", List.of());
        Map<String, String> expected = cloud.data();
        expected.putAll(target.data());

        assertEquals(List.of("shop"), restoreOptions.into(target).keptAccounts());
        assertEquals(expected, target.data());
    }

    @Test
    void oneTableComesBackAloneAndNeverReplacesItsAccount() {
        backup();
        restoreOptions.items = List.of(new ItemName(ItemKind.TABLE, "oRDERS"));
        assertEquals(Set.of("ACCOUNT/shop/shop", "TABLE/shop/Orders"), restoreOptions.data().keySet());

        target.put(ItemKind.ACCOUNT, "shop", "shop", List.of());
        target.put(ItemKind.TABLE, "shop", "Orders", List.of());
        restoreOptions.replace = true;
        restoreOptions.passphrase = null;

        assertEquals(List.of("shop"), restoreOptions.into(target).keptAccounts());
        assertEquals(cloud.data().get("TABLE/shop/Orders"), target.data().get("TABLE/shop/Orders"));
    }

    @Test
    void aSelectionMustMatchExactlyOneThing() {
        backup();
        restoreOptions.items = List.of(new ItemName(ItemKind.QUEUE, "jobs"));
        assertRefused("in shop, wiki", restoreOptions::data);
        restoreOptions.accounts = List.of("wiki");
        assertEquals(Set.of("ACCOUNT/wiki/wiki", "QUEUE/wiki/jobs"), restoreOptions.data().keySet());
        restoreOptions.items = List.of(new ItemName(ItemKind.CONTAINER, "photos"));
        assertRefused("holds no container 'photos' in wiki", restoreOptions::data);
        restoreOptions.items = List.of(new ItemName(ItemKind.DEPLOYMENT, "web"));
        assertEquals(Set.of("DEPLOYMENT//web"), restoreOptions.data().keySet());
        restoreOptions.accounts = List.of("blog");
        assertRefused("no generation holds the account blog", restoreOptions::data);
    }

    @Test
    void aRenamedAccountGetsNoKeysAndNeedsNoPassphrase() {
        backup();
        restoreOptions.as = "copy";
        assertRefused("exactly one account", restoreOptions::data);
        restoreOptions.accounts = List.of("wiki");
        restoreOptions.passphrase = null;

        assertEquals(List.of("account copy"), restoreOptions.into(target).withoutSecrets());
        assertEquals(Set.of("ACCOUNT/copy/copy", "QUEUE/copy/jobs"), target.data().keySet());
        assertTrue(target.items.get("ACCOUNT/copy/copy").item().secrets().isEmpty());
    }

    @Test
    void encryptedSecretsNeedTheirPassphraseOrAnExplicitWish() {
        backup();
        restoreOptions.passphrase = "tea";
        assertRefused("passphrase is not the one", () -> restoreOptions.into(target));
        restoreOptions.passphrase = null;
        assertRefused("give the passphrase", () -> restoreOptions.into(target));
        assertEquals(Map.of(), target.data());

        restoreOptions.passphrase = "cafe\u0301 au lait";
        assertEquals(cloud.data(), restoreOptions.data());
        restoreOptions.passphrase = null;
        restoreOptions.withoutSecrets = true;
        assertEquals(3, restoreOptions.into(target).withoutSecrets().size());
    }

    @Test
    void theGenerationIsChosenByTimeAndNeverSilentlyOfAnotherCloud() {
        Generation first = backup().generation();
        Generation second = backup().generation();
        Generation part = backup("wiki").generation();
        assertEquals(second, restoreOptions.into(empty()).generation());
        restoreOptions.accounts = List.of("wiki");
        assertEquals(part, restoreOptions.into(empty()).generation());
        restoreOptions.at = Instant.parse(first.to());
        assertEquals(first, restoreOptions.into(empty()).generation());
        restoreOptions.at = restoreOptions.at.minusMillis(1);
        assertRefused("the oldest ended at " + first.to(), restoreOptions::data);

        restoreOptions.at = null;
        Generation other = backup(filled("other"), destination).generation();
        assertRefused("several clouds (home, other)", restoreOptions::data);
        restoreOptions.cloudName = "home";
        assertEquals(part, restoreOptions.into(empty()).generation());
        assertNotEquals(cloud.data(), restored(destination, other.id()));
    }

    @Test
    void aRestoreThatFailedGoesOnWithWhatIsNotFinished() {
        backup();
        target.before = call -> {
            if (call.equals("finish photos")) {
                throw new BackupException(Reason.FAILED, "the disk is full");
            }
        };
        assertRefused("container shop/photos: the disk is full", () -> restoreOptions.into(target));
        assertEquals(Set.of(), target.begun.keySet());
        target.before = call -> { };

        assertEquals(5, restoreOptions.into(target).skippedItems());
        assertEquals(cloud.data(), target.data());
        assertEquals(Reason.EXISTS, assertRefused("queue shop/jobs", () -> restoreOptions.into(target)).reason());
    }

    @Test
    void busyCallsAreRepeatedAndALostItemIsBegunAgain() {
        cloud.put(ItemKind.TABLE, "shop", "Orders", rows("order", TransferLimits.MAX_BATCH_ENTRIES + 1));
        backup();
        Set<String> seen = ConcurrentHashMap.newKeySet();
        target.before = call -> {
            if (seen.add(call)) {
                throw new BackupException(call.startsWith("finish") ? Reason.GONE : Reason.BUSY, "a node was killed");
            }
        };

        restoreOptions.into(target);

        assertEquals(cloud.data(), target.data());
    }

    @Test
    void aContentIsSharedOnlyAmongEntriesWithOneKey() {
        Content shared = cloud.content(bytes(BLOB_BYTES));
        setPhotos(List.of(blob("a", shared), blob("a", shared, shared), blob("copy", shared)));
        backup("shop");

        restoreOptions.into(target);

        assertEquals(BLOB_BYTES, cloud.readBytes.get());
        assertEquals(2 * BLOB_BYTES, target.uploadedBytes.get());
    }

    @Test
    void aContentThatHasBecomeTooOldIsUploadedAgain() {
        backup("shop");
        AtomicBoolean hasPaused = new AtomicBoolean();
        target.before = call -> {
            if (call.equals("write") && target.uploadedBytes.get() > 0 && !hasPaused.getAndSet(true)) {
                ticker.sleep(TransferLimits.MAX_CONTENT_AGE);
                throw new BackupException(Reason.BUSY, "no answer");
            }
        };

        restoreOptions.into(target);

        assertEquals(2L * photos().size() * BLOB_BYTES, target.uploadedBytes.get());
        assertEquals(cloud.data().get("CONTAINER/shop/photos"), target.data().get("CONTAINER/shop/photos"));
    }

    @Test
    void theRateIsKept() {
        backup();
        long startNanos = ticker.nanos();
        restoreOptions.rateBytesPerSecond = 10_000;

        restoreOptions.into(target);

        assertTrue(ticker.hasPassed(
                Duration.ofSeconds(target.uploadedBytes.get() / restoreOptions.rateBytesPerSecond - 1), startNanos));
    }

    @Test
    void theBackupOfOneAccountIsNotTakenForThoseOfSeveral() {
        backup("shop");
        assertTrue(restoreOptions.data().containsKey("TABLE/shop/Orders"));
        backup("wiki");

        assertRefused("single accounts (shop, wiki)", restoreOptions::data);

        restoreOptions.accounts = List.of("shop");
        assertTrue(restoreOptions.data().containsKey("TABLE/shop/Orders"));
    }
}
