package io.lazuli.builder.toolchain;

import io.lazuli.api.ApiException;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.build.ToolchainApi;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.keys.Keyring;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/** The routes and the backup of the owner's toolchain images and package mirrors. */
public final class ToolchainService implements Service {

    /** Asks the compute nodes for their own toolchains. */
    public interface NodeVersions {
        CompletionStage<List<ToolchainApi.OnNode>> list();
    }

    @Override
    public Descriptor describe() {
        return Descriptor.named("toolchains").backingUp(ItemKind.TOOLCHAINS).storing(
                RowKind.documents(ToolchainList.DOCUMENT, new RowKind.BackedUp(ItemKind.TOOLCHAINS)),
                RowKind.documents(MirrorList.DOCUMENT, new RowKind.BackedUp(ItemKind.TOOLCHAINS)));
    }

    @Override
    public void start(ServiceContext node) {
        ToolchainCatalog catalog = new ToolchainCatalog(node.documents(), node.require(Keyring.class));
        IntConsumer requireLevel = level -> requireLevel(node, level);
        node.backup(ItemKind.TOOLCHAINS, new ToolchainTransfer(catalog, requireLevel));
        node.routes(new ToolchainRoutes(catalog, () -> node.require(NodeVersions.class).list(), requireLevel)::addTo);
    }

    /** A cloud that has just been started or upgraded is about to reach the level. */
    private static void requireLevel(ServiceContext node, int level) {
        if (!node.formatLevel().hasReached(level)) {
            throw new ClusterMembers(node.system()).allUnderstand(level)
                    ? ApiException.busy("the cloud has not reached format level " + level + " yet")
                    : ApiException.nodesTooOld(level == FormatLevel.BUILDS ? "toolchains and mirrors" : "official images", level);
        }
    }
}
