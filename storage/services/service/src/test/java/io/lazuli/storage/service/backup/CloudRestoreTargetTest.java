package io.lazuli.storage.service.backup;

import static io.lazuli.kernel.Blocking.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.RestoreTarget.State;
import io.lazuli.backup.service.CloudRestoreTarget;
import io.lazuli.backup.service.RestoreProgress;
import io.lazuli.backup.service.RestoreProgress.Mark;
import io.lazuli.kernel.Clock;
import io.lazuli.storage.partition.PartitionSettings;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerDecisions;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.partition.queue.QueueClock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an interrupted restore finds when it goes on, on the real storage of one node. Each test has an account of its own. */
class CloudRestoreTargetTest {

    private static final String NAME = "orders";
    private static final ContainerCommand.Create CREATE = new ContainerCommand.Create(Map.of(), PublicAccess.NONE);

    private static StorageStack stack;
    private static Partitions.Services services;
    private static RestoreProgress progress;
    private static CloudRestoreTarget target;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        stack = new StorageStack(directory.resolve("node"), Clock.system(), Optional.empty());
        services = stack.services;
        progress = new RestoreProgress(stack.stores.rowStore(), Clock.system());
        target = new CloudRestoreTarget(Map.of(
                ItemKind.QUEUE, new QueueTransfer(services.queueImport()),
                ItemKind.TABLE, new TableTransfer(services.tableImport()),
                ItemKind.CONTAINER, new ContainerTransfer(services.containerImport(), services.blobs(), stack.stores,
                        stack.chunks.store(),
                        PartitionSettings.of(StorageStack.CONFIG), stack.kit.system().executionContext(), Clock.system())),
                progress, stack.stores.rowStore().formatLevel(),
                () -> false);
    }

    @AfterAll
    static void stop() throws Exception {
        stack.close();
    }

    @Test
    void whatWasDeletedAndCreatedAgainDoesNotCountAsRestored() {
        String account = "created";
        RestoreOptions options = options(account, true);
        items(account).forEach(item -> target.finish(target.begin(item, options), item, options));
        assertAll(State.RESTORED, account, options);

        await(services.queues().deleteQueue(account, NAME));
        await(services.tables().deleteTable(account, NAME));
        await(services.blobs().changeContainer(account, NAME, new ContainerCommand.Delete(BlobConditions.NONE, 0)));
        assertAll(State.ABSENT, account, options);

        await(services.queues().createQueue(account, NAME, Map.of()));
        await(services.tables().createTable(account, NAME));
        await(services.blobs().changeContainer(account, NAME, CREATE));
        assertAll(State.PRESENT, account, options);
    }

    @Test
    void itemThatWasAboutToAppearIsFinishedUnlessItWasGivenUp() {
        for (String account : List.of("complete", "aborted")) {
            RestoreOptions options = options(account, false);
            for (Item item : items(account)) {
                String handle = target.begin(item, options);
                progress.write(item, options, new Mark(handle, false));
                if (account.equals("aborted")) {
                    target.abort(handle);
                }
            }
            assertAll(account.equals("aborted") ? State.ABSENT : State.RESTORED, account, options);
        }
    }

    @Test
    void restoreThatEndsLeavesNothingForTheSameCommandWithOrWithoutReplace() {
        String account = "ended";
        RestoreOptions options = options(account, true);
        items(account).forEach(item -> target.finish(target.begin(item, options), item, options));

        target.end(options(account, false));

        assertAll(State.PRESENT, account, options);
    }

    @Test
    void aRefusalIsAnObstacleOfItsItemAndFullDisksEndTheRestore() {
        RestoreOptions options = options("checked", true);
        Item queue = items("checked").getFirst();
        Item misnamed = new Item(ItemKind.QUEUE, "checked", "No", queue.properties(), queue.secrets(), "");

        items("checked").forEach(item -> assertEquals(Optional.empty(), target.obstacle(item, options)));
        assertEquals(Optional.of("'No' is not the name of a queue"), target.obstacle(misnamed, options));
        CloudRestoreTarget full = new CloudRestoreTarget(Map.of(), progress, stack.stores.rowStore().formatLevel(),
                () -> true);
        assertEquals("nothing was restored, because the disks of the cloud are full",
                assertThrows(BackupException.class, () -> full.obstacle(queue, options)).getMessage());
    }

    private static void assertAll(State expected, String account, RestoreOptions options) {
        assertEquals(List.of(expected, expected, expected),
                items(account).stream().map(item -> target.state(item, options)).toList());
    }

    private static RestoreOptions options(String id, boolean replace) {
        return new RestoreOptions(id, Instant.now(), replace);
    }

    private static List<Item> items(String account) {
        ObjectNode none = JsonNodeFactory.instance.objectNode();
        return List.of(
                new Item(ItemKind.QUEUE, account, NAME,
                        QueueJson.properties(Map.of(), List.of(), new QueueClock(0, 0)), none, ""),
                new Item(ItemKind.TABLE, account, NAME, none, none, ""),
                ContainerJson.itemOf(account, ContainerDecisions.created(NAME, 1, CREATE, 1), false));
    }
}
