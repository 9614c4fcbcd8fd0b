package io.lazuli.image.pull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.image.RegistryApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.PropertiesTransfer;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.documents.StoredDocuments;
import java.util.List;
import java.util.Optional;

/** The list of registries, as one item without entries. A restore adds to the list, and replaces an entry only on request. */
record RegistryTransfer(Documents documents, Runnable requireLevel) implements PropertiesTransfer {

    private static final String NAME = "list";

    @Override
    public boolean isInUse(FrozenRows rows) {
        return !frozen(rows).entries().isEmpty();
    }

    private static RegistryList frozen(FrozenRows rows) {
        return RegistryList.read(Blocking.await(new StoredDocuments(rows.store(), Runnable::run).read(RegistryList.DOCUMENT)));
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        ObjectNode properties = TransferJson.object().put(NAME, frozen(rows).document());
        return Page.last(List.of(new Item(ItemKind.REGISTRIES, "", NAME, properties, TransferJson.object(), "")));
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        restored(Blocking.await(documents.read(RegistryList.DOCUMENT)), item, options);
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        if (!entries.isEmpty()) {
            throw new BackupException(BackupException.Reason.FAILED, "the list of registries has no entries");
        }
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        Blocking.await(documents.update(RegistryList.DOCUMENT, text -> restored(text, item, options)));
    }

    private String restored(Optional<String> document, Item item, RestoreOptions options) {
        RegistryList list = RegistryList.read(document);
        try {
            requireLevel.run();
            for (RegistryApi.Registry saved : RegistryList.read(Optional.of(item.properties().path(NAME).asText())).entries()) {
                if (options.replace() || list.named(saved.address()).isEmpty()) {
                    list = list.with(RegistryRoutes.checked(saved.address(), saved.options()));
                }
            }
        } catch (ApiException e) {
            throw new BackupException(
                    e.status() == 503 ? BackupException.Reason.BUSY : BackupException.Reason.FAILED, e.getMessage());
        }
        return list.document();
    }
}
