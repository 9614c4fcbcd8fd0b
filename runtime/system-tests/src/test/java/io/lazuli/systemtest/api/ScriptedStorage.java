package io.lazuli.systemtest.api;

import io.lazuli.api.ApiException;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.backup.remote.TransferServer;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.manage.AccountOperations.AccountChange;
import io.lazuli.storage.service.manage.AccountOperations.AccountInfo;
import io.lazuli.storage.service.manage.BlobSettingsOperations;
import io.lazuli.storage.service.manage.ChunkView;
import io.lazuli.storage.service.manage.PartitionView;
import io.lazuli.storage.service.manage.PartitionView.RangeStatus;
import io.lazuli.storage.service.manage.QueueOperations;
import io.lazuli.storage.service.manage.QueueOperations.QueueMessage;
import io.lazuli.systemtest.api.Script.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The accounts {@code shop} and {@code configured} with their data. A list has a further page unless it is asked by a marker. */
record ScriptedStorage(Script script) {

    static final String KEY = "a2V5MWtleTFrZXkxa2V5MWtleTFrZXkxa2V5MWtleTE=";

    private static final AccountInfo SHOP = new AccountInfo("shop", 9, "active");

    private static Optional<String> next(Object marker) {
        return marker.equals("") ? Optional.of("more") : Optional.empty();
    }

    AccountOperations accounts() {
        return script.fake(AccountOperations.class, Map.of(
                "list", (Reply) given -> new AccountOperations.AccountPage(List.of(SHOP), next(given[0])),
                "create", (Reply) given -> {
                    if (given[0].equals("shop")) {
                        throw new FabricException(FabricErrorCode.ACCOUNT_ALREADY_EXISTS, "because");
                    }
                    return new AccountChange(new AccountInfo((String) given[0], 9, "active"), Set.of("node-3", "node-2"));
                },
                "keys", (Reply) given -> switch ((String) given[0]) {
                    case "shop" -> new AccountOperations.Keys("shop", KEY, Optional.of("a2V5Mg=="));
                    case "configured" -> new AccountOperations.Keys("configured", KEY, Optional.empty());
                    default -> throw new FabricException(FabricErrorCode.ACCOUNT_NOT_FOUND, "because");
                },
                "switchKeys", new AccountChange(SHOP, Set.of()),
                "rollKey", new AccountChange(SHOP, Set.of()),
                "delete", new AccountChange(new AccountInfo("shop", 9, "deleting"), Set.of())));
    }

    BlobSettingsOperations blobSettings() {
        return script.fake(BlobSettingsOperations.class, Map.of(
                "blobSettings", new BlobSettingsOperations.BlobSettings(true, 7),
                "setBlobSettings", new BlobSettingsOperations.BlobSettings(false, 0),
                "lifecycle", "{ \"rules\": [{\"name\": \"old\", \"enabled\": true, \"days\": 1.50, \"filters\": null}] }",
                "setLifecycle", "{\"rules\":[1]}", "clearLifecycle", "{\"rules\":[]}"));
    }

    QueueOperations queues() {
        return script.fake(QueueOperations.class, Map.of(
                "account", "own", "put", "id-1", "create", (Reply) given -> !given[0].equals("lines"),
                "list", (Reply) given ->
                        new QueueOperations.QueuePage(List.of(new QueueOperations.QueueInfo("lines", 5)), next(given[0])),
                "delete", (Reply) given -> {
                    if (!given[0].equals("lines")) {
                        throw new ApiException(404, "QueueNotFound", "there is no queue " + given[0]);
                    }
                    return null;
                },
                "receive", List.of(new QueueMessage("id-1", "receipt-1", "ein Wört", 1, 10, 20, "")),
                "peek", List.of(new QueueMessage("id-2", "", "poison", 5, 10, 20, "it has failed"))));
    }

    PartitionView partitions() {
        return script.fake(PartitionView.class, Map.of("ranges", (Reply) given -> new PartitionView.PartitionPage(List.of(
                new RangeStatus("shop", "orders", "1.t.shop-7/3", "", "a", 1, Optional.empty(), "live", 5, 600, 1.5, 0),
                new RangeStatus("shop", "orders", "1.t.shop-7/4", "a", "", 2, Optional.of("node-1"), "live", 1, 2, 1e7, 2.5)),
                next(given[1]))));
    }

    ChunkView chunks() {
        ChunkView.HeldChunks held = new ChunkView.HeldChunks("", 5, 1_000, 1, 2_000, 3_000, 2, 17, 11, 3, 4, 6, 7, 8, 9, 10);
        return script.fake(ChunkView.class, Map.of("chunks", List.of(
                new ChunkView.NodeChunks("node-1", Optional.of(held)), new ChunkView.NodeChunks("node-2", Optional.empty()))));
    }

    /** To abort a handle that names a reason fails for that reason. */
    TransferServer transfers() {
        Reply abort = given -> {
            if (!given[0].equals("open")) {
                throw new BackupException(BackupException.Reason.valueOf((String) given[0]), "because");
            }
            return null;
        };
        return new TransferServer(
                script.fake(BackupSource.class, Map.of()), script.fake(RestoreTarget.class, Map.of("abort", abort)), () -> 0);
    }
}
