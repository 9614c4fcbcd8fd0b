package io.lazuli.fleet.settings;

import io.lazuli.api.fleet.SettingsApi;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.kernel.files.DiskProbe;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.NodeConfiguration;
import io.lazuli.service.RowKind;
import io.lazuli.service.Salvage;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.periodic.Periodic;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Follows the cloud's settings and the node's admin token file. It provides {@link SharedSettings} and {@link AdminToken}. */
public final class NodeSharedSettings implements Service {

    private static final Duration TOKEN_INTERVAL = Duration.ofMillis(500);
    private static final String TOKEN_WARNING = "admin-token";

    @Override
    public Descriptor describe() {
        return Descriptor.named("settings").storing(RowKind.documents(StoredSettings.DOCUMENT,
                new RowKind.Transient("each node has a copy, and the cloud that takes a restore has names and keys of its own")));
    }

    @Override
    public void start(ServiceContext node) {
        NodeConfiguration configuration = node.require(NodeConfiguration.class);
        StoredSettings stored = new StoredSettings(node.documents(), node.require(Keyring.class));
        SettingsKeeper keeper = new SettingsKeeper(stored, configuration, node.config(), node.formatLevel());
        SettingsFollower follower = new SettingsFollower(node, stored, configuration);
        Executor waiting = Thread::startVirtualThread;
        node.provide(SharedSettings.class, () -> CompletableFuture.supplyAsync(keeper::fileForNewNode, waiting));
        node.routes(new SettingsRoutes(keeper, waiting)::addTo);
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(SettingsApi.TOPIC, follower::report));
        node.repeat(new Periodic.OnEveryNode("cloud-settings", SettingsFollower.INTERVAL, follower::follow));

        AdminToken token = configuration.adminToken();
        refresh(token, node);
        node.provide(AdminToken.class, token);
        if (configuration.files().tokenFile().isPresent()) {
            node.repeat(new Periodic.OnEveryNode("admin-token", TOKEN_INTERVAL, () -> refresh(token, node)));
        }
    }

    /** The recovered node has what still counts in its own file. The old name and TLS must not come back from the store. */
    @Override
    public void recover(Salvage salvage) {
        if (StoredDocuments.read(salvage.store(), StoredSettings.DOCUMENT).isPresent()) {
            StoredDocuments.write(salvage.store(), StoredSettings.DOCUMENT, "");
        }
    }

    private static void refresh(AdminToken token, ServiceContext node) {
        Optional<String> problem = token.refresh().map(" cannot read its admin token: "::concat);
        try {
            token.remember();
        } catch (IOException e) {
            problem = problem.or(() -> Optional.of(" cannot note that its admin token is in a file: " + DiskProbe.reason(e)));
        }
        problem.ifPresentOrElse(text -> node.warnings().raise(TOKEN_WARNING, node.place().id().value() + text),
                () -> node.warnings().clear(TOKEN_WARNING));
    }
}
