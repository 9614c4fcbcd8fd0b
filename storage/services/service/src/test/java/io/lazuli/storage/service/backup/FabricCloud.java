package io.lazuli.storage.service.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.fabric.Fabric;
import io.lazuli.fabric.account.AccountService;
import io.lazuli.fabric.account.AccountSettings;
import io.lazuli.fabric.account.Accounts;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.packages.StoredPackages;
import io.lazuli.fabric.state.RoleState;
import io.lazuli.kernel.Clock;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.service.keys.Keyring;
import io.lazuli.storage.journal.JournalStore;
import io.lazuli.storage.journal.RoleJournals;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.store.RowStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.function.Executable;

/** One node's store, journal, fabric and accounts. It has no compute node. Nothing changes while a test reads it as frozen. */
final class FabricCloud {

    static final RestoreOptions KEEP = new RestoreOptions("test", Instant.EPOCH, false);
    static final RestoreOptions REPLACE = new RestoreOptions("test", Instant.EPOCH, true);

    private static final int MAX_TRIES = 1_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    final StorageStack stack;
    final RowStore store;
    final FrozenRows rows;
    final StoredPackages packages;
    final RoleJournals journals;
    final FabricService fabric;
    final AccountService accounts;
    final ConfiguredAccounts configured;

    FabricCloud(Path directory) throws IOException {
        stack = new StorageStack(directory.resolve("node"), Clock.system(), Optional.empty());
        store = stack.stores.rowStore();
        rows = new FrozenRows(store, List.of(0), 0);
        ActorSystem<?> system = stack.kit.system();
        Config config = ConfigFactory.parseString("""
                lazuli.mode = development
                lazuli.fabric { settle-timeout = 1s, request-timeout = 50s, accounts.delete-quiet = 10m }
                """).withFallback(system.settings().config());
        JournalStore.get(system).provide(store);
        packages = new StoredPackages(store, stack.services.blobs(), directory.resolve("host"), store.formatLevel()::current);
        RoleState state = new RoleState(system, store, stack.stores.leaderBoard(), List::of);
        journals = state.journals();
        fabric = Fabric.start(system, FabricSettings.of(config), packages, state, Clock.system(), Thread::startVirtualThread);
        configured = ConfiguredAccounts.of(config);
        accounts = Accounts.start(system, AccountSettings.of(config), configured.names(),
                account -> new CompletableFuture<>(), Keyring.NONE, Clock.system(), new Random(1)).service();
    }

    Item item(ItemTransfer transfer, String account, String name) {
        return all(cursor -> transfer.items(rows, account, cursor)).stream().filter(item -> item.name().equals(name))
                .map(item -> new Item(item.kind(), account, name, reread(item.properties()), reread(item.secrets()), ""))
                .findFirst().orElseThrow();
    }

    List<Entry> entries(ItemTransfer transfer, Item item) {
        return all(cursor -> transfer.entries(rows, item, cursor)).stream()
                .map(entry -> new Entry(entry.key(), reread(entry.value()), entry.contents())).toList();
    }

    /** Up to {@code finish}, with each batch sent twice. Returns the handle. */
    String fill(ItemTransfer transfer, Item item, List<Entry> entries) {
        String handle = transfer.begin(item, KEEP);
        for (Content content : entries.stream().flatMap(entry -> entry.contents().stream()).toList()) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            while (bytes.size() < content.lengthBytes()) {
                bytes.writeBytes(transfer.read(rows, content, bytes.size()));
            }
            assertEquals(content, transfer.upload(handle, bytes.size(), new ByteArrayInputStream(bytes.toByteArray())));
        }
        for (int from = 0; from < entries.size(); from += TransferLimits.MAX_BATCH_ENTRIES) {
            List<Entry> batch = entries.subList(from, Math.min(entries.size(), from + TransferLimits.MAX_BATCH_ENTRIES));
            transfer.write(handle, batch);
            transfer.write(handle, batch);
        }
        return handle;
    }

    void restore(ItemTransfer transfer, Item item, List<Entry> entries, RestoreOptions options) {
        String handle = fill(transfer, item, entries);
        for (int tries = 1; !finishes(() -> transfer.finish(handle, item, options)); tries++) {
            assertTrue(tries < MAX_TRIES, "the cloud stays busy");
        }
        transfer.finish(handle, item, options);
    }

    private static boolean finishes(Runnable finish) {
        try {
            finish.run();
            return true;
        } catch (BackupException e) {
            if (e.reason() != Reason.BUSY) {
                throw e;
            }
            return false;
        }
    }

    static Item renamed(Item item, String name) {
        return new Item(item.kind(), item.kind().hasAccount() ? name : "", name, item.properties(), item.secrets(), "");
    }

    static Item withoutSecrets(Item item) {
        return new Item(item.kind(), item.account(), item.name(), item.properties(), JSON.createObjectNode(), "");
    }

    static Reason refusal(Executable call) {
        return assertThrows(BackupException.class, call).reason();
    }

    static <T> List<T> all(Function<String, Page<T>> pages) {
        Page<T> page = pages.apply("");
        List<T> all = new ArrayList<>(page.values());
        while (page.hasNext()) {
            page = pages.apply(page.next());
            all.addAll(page.values());
        }
        return all;
    }

    private static ObjectNode reread(ObjectNode json) {
        try {
            return (ObjectNode) JSON.readTree(json.toString());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    void close() throws Exception {
        packages.close();
        stack.close();
    }
}
