package io.lazuli.fabric.service.project;

import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.storage.partition.Partitions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Looks into the account of a project that is to be removed. It finds what a backup would, whichever service keeps that. */
record AccountContents(ServiceContext node) {

    /** Fails if the account has immutable blobs, or if it has anything and {@code deleteData} is false. */
    CompletionStage<Void> requireDeletable(ProjectEntry project, boolean deleteData) {
        String has = "account '" + project.account() + "' of project '" + project.name() + "' has ";
        return CompletableFuture.runAsync(() -> {
            Blocking.await(node.require(Partitions.Services.class).blobs().findImmutable(project.account())).ifPresent(what -> {
                throw new FabricException(FabricErrorCode.PROJECT_NOT_EMPTY, has + "data that cannot be deleted yet: " + what);
            });
            List<String> items = deleteData ? List.of() : itemsOf(project.account());
            if (!items.isEmpty()) {
                throw new FabricException(FabricErrorCode.PROJECT_NOT_EMPTY,
                        has + Inventory.some(items) + "; to delete them with the project, add --delete-data");
            }
        }, Thread::startVirtualThread);
    }

    private List<String> itemsOf(String account) {
        FrozenRows now =
                new FrozenRows(node.rows(), List.copyOf(node.stores().leaderBoard().groups()), node.clock().epochMillis());
        return node.all(Hooks.BackupItems.class).stream()
                .filter(items -> items.kind().hasAccount() && !items.kind().equals(ItemKind.ACCOUNT))
                .flatMap(items -> firstItems(items.transfer(), now, account).stream())
                .map(item -> item.kind().word() + " " + item.name()).toList();
    }

    /** A page may be empty though more follow. */
    private static List<Item> firstItems(ItemTransfer transfer, FrozenRows rows, String account) {
        Page<Item> page = transfer.items(rows, account, "");
        while (page.values().isEmpty() && page.hasNext()) {
            page = transfer.items(rows, account, page.next());
        }
        return page.values();
    }
}
