package io.lazuli.builder.toolchain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.PropertiesTransfer;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.keys.KeyringException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The toolchains and mirrors, as one item without entries. The mirrors' credentials are its secrets. A restore adds to the lists,
 * and replaces an entry only on request.
 */
record ToolchainTransfer(ToolchainCatalog catalog, IntConsumer requireLevel) implements PropertiesTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(ToolchainTransfer.class);
    private static final String NAME = "list";
    private static final String IMAGES = "images";
    private static final String MIRRORS = "mirrors";

    @Override
    public boolean isInUse(FrozenRows rows) {
        ToolchainList toolchains = Blocking.await(frozen(rows).toolchains());
        return !toolchains.images().isEmpty() || toolchains.official()
                || !Blocking.await(frozen(rows).storedMirrors()).mirrors().isEmpty();
    }

    private ToolchainCatalog frozen(FrozenRows rows) {
        return new ToolchainCatalog(new StoredDocuments(rows.store(), Runnable::run), catalog.keyring());
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        return Page.last(List.of(itemOf(frozen(rows))));
    }

    static Item itemOf(ToolchainCatalog source) {
        List<MirrorList.Entry> mirrors = Blocking.await(source.storedMirrors()).mirrors();
        ObjectNode secrets = TransferJson.object();
        for (MirrorList.Entry mirror : mirrors) {
            credentialsOf(source, mirror).ifPresent(credentials -> secrets.put(mirror.kind(), credentials));
        }
        MirrorList withoutSecrets = new MirrorList(mirrors.stream().map(mirror -> mirror.withSealedCredentials("")).toList());
        ObjectNode properties = TransferJson.object().put(IMAGES, Blocking.await(source.toolchains()).document())
                .put(MIRRORS, withoutSecrets.document());
        return new Item(ItemKind.TOOLCHAINS, "", NAME, properties, secrets, "");
    }

    private static Optional<String> credentialsOf(ToolchainCatalog source, MirrorList.Entry mirror) {
        try {
            return Optional.of(Blocking.await(source.open(mirror)).credentials()).filter(text -> !text.isEmpty());
        } catch (KeyringException e) {
            if (e.reason() != KeyringException.Reason.LOST) {
                throw e;
            }
            LOG.warn("The backup lacks a password: {}", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        restoring(item, () -> {
            restored(Blocking.await(catalog.toolchains()), item, options);
            mirrorsOf(item);
        });
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        if (!entries.isEmpty()) {
            throw new BackupException(Reason.FAILED, "the list of toolchains has no entries");
        }
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        restoring(item, () -> {
            List<MirrorList.Entry> saved = mirrorsOf(item);
            Blocking.await(catalog.changeToolchains(own -> restored(own, item, options)));
            Blocking.await(catalog.changeMirrors(own -> own.restored(saved, options.replace())));
        });
    }

    private static ToolchainList restored(ToolchainList own, Item item, RestoreOptions options) {
        ToolchainList replaced = own.withAll(toolchainsOf(item));
        return options.replace() ? replaced : replaced.withAll(own);
    }

    private static ToolchainList toolchainsOf(Item item) {
        return ToolchainList.read(Optional.of(item.properties().path(IMAGES).asText()));
    }

    private List<MirrorList.Entry> mirrorsOf(Item item) {
        return MirrorList.read(Optional.of(item.properties().path(MIRRORS).asText())).mirrors().stream().map(saved -> {
            MirrorUrl url = new MirrorUrl(MirrorUrl.parse(saved.url()).address(), item.secrets().path(saved.kind()).asText());
            return saved.withSealedCredentials(Blocking.await(catalog.seal(saved.kind(), url)).sealedCredentials());
        }).toList();
    }

    private void restoring(Item item, Runnable step) {
        PropertiesTransfer.restoring(
                () -> requireLevel.accept(toolchainsOf(item).official() ? FormatLevel.RECIPES : FormatLevel.BUILDS));
        PropertiesTransfer.restoring(step);
    }
}
