package io.lazuli.fabric.service.project;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.fabric.backup.FabricCalls;
import io.lazuli.fabric.project.CloudNetwork;
import io.lazuli.fabric.project.NetworkJson;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.RuleList;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.PropertiesTransfer;
import java.util.List;

/**
 * The public ports and the closed list, as one item without entries. A restore adds to both lists, because code that the backup
 * does not know may depend on what they have.
 */
record CloudNetworkTransfer(CloudProjects projects, NetworkSupport support) implements PropertiesTransfer {

    private static final String NAME = "rules";

    @Override
    public boolean isInUse(FrozenRows rows) {
        return !StoredProjects.frozen(rows).network().equals(CloudNetwork.INITIAL);
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        ObjectNode properties = NetworkJson.json(StoredProjects.frozen(rows).network());
        return Page.last(List.of(new Item(ItemKind.NETWORK, "", NAME, properties, TransferJson.object(), "")));
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        FabricCalls.await(support.requireLevel().thenCompose(reached -> projects.table()).thenApply(now -> restored(now, item)));
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        if (!entries.isEmpty()) {
            throw new BackupException(BackupException.Reason.FAILED, "the rules of the network have no entries");
        }
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        FabricCalls.await(projects.stored().change(table -> restored(table, item)).thenCompose(stored -> support.apply()));
    }

    private static ProjectTable restored(ProjectTable table, Item item) {
        CloudNetwork saved = NetworkJson.cloud(item.properties());
        return table.withNetwork(new CloudNetwork(RuleList.with(table.network().publicPorts(), saved.publicPorts()),
                RuleList.with(table.network().closed(), saved.closed())));
    }
}
