package io.lazuli.vault.keys;

import static io.lazuli.kernel.Blocking.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import io.lazuli.service.keys.KeyringException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keyrings of several nodes with files of their own, and one document in memory. */
class StoredKeyringTest {

    private static final MasterKey OLD = MasterKey.random(new SecureRandom());
    private static final MasterKey NEW = MasterKey.random(new SecureRandom());

    private final OneDocument store = new OneDocument();
    private final Set<String> members = new ConcurrentSkipListSet<>();
    private final ManualClock clock = new ManualClock(1);
    private FormatLevel level = FormatLevel.at(FormatLevel.TEAMS);
    @TempDir
    private Path directory;

    @Test
    void aValueOpensOnEveryNodeButOnlyWithItsContext() throws IOException {
        StoredKeyring one = node("one", OLD);
        String stored = await(one.seal("a", "pässword"));
        assertTrue(Keyring.isSealed(stored));
        assertNotEquals(stored, await(one.seal("a", "pässword")));
        assertEquals("pässword", await(node("two", OLD).open("a", stored)));
        assertFalse(store.text.contains(OLD.base64()));
        assertEquals(Reason.LOST, reason(one.open("b", stored)));
        for (String damaged :
                List.of(stored.substring(0, 20), stored + "!", stored.replace(":1:", ":7:"), Keyring.SEALED_PREFIX)) {
            assertEquals(Reason.LOST, reason(one.open("a", damaged)), damaged);
        }
    }

    @Test
    void aCloudWithoutAKeyStoresNoRingAndKeepsAnyValue() throws IOException {
        StoredKeyring one = node("one");
        assertEquals("value", await(one.seal("a", "value")));
        for (String odd : List.of("lazuli-sealed:1:abc", "lazuli-sealed:0:", "")) {
            String stored = await(one.seal("a", odd));
            assertFalse(Keyring.isSealed(stored));
            assertEquals(odd, await(one.open("a", stored)));
        }
        assertEquals(null, store.text);
        assertTrue(warning(one).contains("stored in clear"));
    }

    @Test
    void aKeyIsAdoptedOnlyWhenAllMembersHaveTheSame() throws IOException {
        StoredKeyring one = node("one", OLD);
        StoredKeyring two = node("two", NEW);
        refresh(one, two);
        assertEquals("value", await(one.seal("a", "value")));
        assertTrue(warning(one).contains("is not on two"));
        give("two", OLD);
        refresh(two);
        assertTrue(Keyring.isSealed(await(one.seal("a", "value"))));
        assertEquals("", warning(one));
    }

    @Test
    void theFirstNodeOfARestartLocksNobodyOutWithAKeyOfItsOwn() throws IOException {
        StoredKeyring old = node("old");
        refresh(node("added", NEW), old);
        members.clear();

        StoredKeyring added = node("added");
        assertEquals("value", await(added.seal("a", "value")));
        assertTrue(warning(added).contains("is not on old"));

        clock.advanceMillis(StoredKeyring.JOINING.toMillis());
        assertTrue(Keyring.isSealed(await(added.seal("a", "value"))), "a node that stays away decides nothing");
    }

    @Test
    void aNewCloudWaitsForItsLevelAndItsMembersRatherThanStoreInClear() throws IOException {
        level = new FormatLevel();
        StoredKeyring one = node("one", OLD);
        StoredKeyring two = node("two", OLD);
        CompletableFuture<String> sealed = one.seal("a", "value").toCompletableFuture();
        assertEquals(null, store.text);
        level.learn(FormatLevel.TEAMS);
        refresh(one);
        assertFalse(sealed.isDone());
        refresh(two);
        assertTrue(Keyring.isSealed(await(sealed)));
    }

    @Test
    void duringAnUpgradeNothingNewIsStored() throws IOException {
        level = FormatLevel.at(FormatLevel.WORKFLOWS);
        StoredKeyring one = node("one", OLD);
        assertEquals("value", await(one.seal("a", "value")));
        assertEquals("NodesTooOld", code(one.change("", false)));
        assertEquals("", warning(node("two")));
        assertEquals(null, store.text);
    }

    @Test
    void twoNodesThatFoundAtOnceGetOneRing() throws IOException {
        StoredKeyring one = node("one", OLD);
        StoredKeyring two = node("two", OLD);
        refresh(one);
        members.remove("two");
        store.beforeUpdate = () -> refresh(one);
        String ofTwo = await(two.seal("a", "value"));
        assertEquals(1, two.generation());
        assertEquals("value", await(one.open("a", ofTwo)));
    }

    @Test
    void aChangeWaitsForAllMembersAndEndsTheOldKey() throws IOException {
        StoredKeyring one = node("one", OLD);
        String before = await(one.seal("a", "before"));
        StoredKeyring two = node("two", OLD);
        refresh(two);
        give("one", OLD, NEW);
        assertEquals("MasterKeyNotOnAllNodes", code(one.change("", false)));
        assertEquals("MasterKeyNotOnAllNodes", code(two.change(NEW.id(), false)));
        give("two", OLD, NEW);
        refresh(two);
        await(one.change(NEW.id(), false));
        await(one.change(NEW.id(), false));
        assertEquals(2, one.generation());
        assertEquals("after", await(two.open("a", await(one.seal("a", "after")))));
        assertEquals("before", await(node("three", NEW).open("a", before)));
        assertEquals(Reason.MISSING, reason(node("four", OLD).open("a", before)));
    }

    @Test
    void aNodeThatMissedAChangeServesOnceItHasTheFile() throws IOException {
        StoredKeyring one = node("one", OLD);
        String stored = await(one.seal("a", "value"));
        give("one", OLD, NEW);
        await(one.change("", false));
        StoredKeyring late = node("late", OLD);
        assertEquals(Reason.MISSING, reason(late.seal("a", "other")));
        assertTrue(warning(late).contains("lacks the cloud's master key " + NEW.id()));
        give("late", OLD, NEW);
        assertEquals("value", await(late.open("a", stored)));
        assertEquals("", warning(late));
    }

    @Test
    void aDamagedFileStopsNoRunningNodeAndNeverMeansClear() throws IOException {
        StoredKeyring one = node("one");
        Files.writeString(directory.resolve("one"), "half a ke");
        assertEquals(Reason.MISSING, reason(one.seal("a", "value")));
        give("one", OLD);
        String stored = await(one.seal("a", "value"));
        Files.writeString(directory.resolve("one"), "");
        assertTrue(warning(one).contains("is damaged"));
        assertEquals("value", await(one.open("a", stored)));
    }

    @Test
    void aLostKeyIsGivenUpOnlyOnRequestAndOpensItsValuesIfItIsFound() throws IOException {
        String stored = await(node("one", OLD).seal("a", "value"));
        StoredKeyring two = node("two", NEW);
        StoredKeyring one = node("one", OLD, NEW);
        refresh(one);
        assertEquals("MasterKeyNotLost", code(two.change("", true)));
        members.remove("one");
        assertEquals(Reason.MISSING, reason(two.change("", false)));
        assertEquals(List.of(OLD.id()), await(two.change("", true)).ring().lostIds());
        assertEquals(Reason.LOST, reason(two.open("a", stored)));
        assertEquals("new", await(two.open("a", await(two.seal("a", "new")))));
        give("two", OLD, NEW);
        refresh(two);
        assertEquals("value", await(two.open("a", stored)));
    }

    /** A node that starts, and is a member. */
    private StoredKeyring node(String id, MasterKey... keys) throws IOException {
        members.add(id);
        if (keys.length > 0) {
            give(id, keys);
        }
        return new StoredKeyring(new StoredKeyring.Needs(
                id, directory.resolve(id), store, level, () -> members, Runnable::run, clock, new SecureRandom()));
    }

    private void give(String node, MasterKey... keys) throws IOException {
        MasterKeyFile.write(directory.resolve(node), List.of(keys));
    }

    private static void refresh(StoredKeyring... keyrings) {
        List.of(keyrings).forEach(keyring -> await(keyring.refresh()));
    }

    private static String warning(StoredKeyring keyring) {
        return keyring.warning(await(keyring.refresh())).orElse("");
    }

    private static Reason reason(CompletionStage<?> call) {
        return assertThrows(KeyringException.class, () -> await(call)).reason();
    }

    private static String code(CompletionStage<?> call) {
        return assertThrows(ApiException.class, () -> await(call)).code();
    }

    private static final class OneDocument implements Documents {

        private volatile String text;
        /** Runs once, between a reading and the next change. */
        private Runnable beforeUpdate = () -> { };

        @Override
        public CompletionStage<Optional<String>> read(String name) {
            return CompletableFuture.completedStage(Optional.ofNullable(text));
        }

        @Override
        public synchronized CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
            Runnable other = beforeUpdate;
            beforeUpdate = () -> { };
            other.run();
            return read(name).thenApply(stored -> text = change.apply(stored));
        }
    }
}
