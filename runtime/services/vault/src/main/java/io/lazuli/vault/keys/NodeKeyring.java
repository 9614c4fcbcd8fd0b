package io.lazuli.vault.keys;

import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.cluster.typed.Cluster;

/** The master key of the cloud. It provides the {@link Keyring} on every node. */
public final class NodeKeyring implements Service {

    private static final RowKind ROWS = RowKind.documents(
            Ring.DOCUMENT, new RowKind.Transient("backups hold values under their passphrase, and a restore seals them anew"));

    @Override
    public Descriptor describe() {
        return Descriptor.named("keyring").storing(ROWS);
    }

    /** The id of the master key that recovered rows need. It is empty if they are in clear, or if their ring is lost. */
    public static Optional<String> masterKeyId(RecoveredStore store) {
        return Ring.parse(StoredDocuments.read(store, Ring.DOCUMENT)).masterId();
    }

    @Override
    public void start(ServiceContext node) {
        String id = node.place().id().value();
        Path file = MasterKeyFile.locate(node.config(), Path.of(node.config().getString(DataDirectory.HERE)));
        Cluster cluster = Cluster.get(node.system());
        Supplier<Set<String>> members = () -> StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .map(member -> MemberFacts.ofClusterRoles(member.getRoles()).node().value()).collect(Collectors.toSet());
        StoredKeyring keyring = new StoredKeyring(new StoredKeyring.Needs(
                id, file, node.documents(), node.formatLevel(), members, node.blocking(), node.clock(), new SecureRandom()));
        KeyWatch watch = new KeyWatch(keyring, id, members, node.warnings());
        node.provide(Keyring.class, keyring);
        node.provide(Hooks.ChangeMasterKey.class, to -> watch.change(to, false));
        node.repeat(new Periodic.OnEveryNode("master-key", KeyWatch.INTERVAL, watch::run));
        node.health(watch);
        node.provide(Hooks.TrafficCheck.class, watch);
        node.routes(new MasterKeyRoutes(watch)::addTo);
        node.metrics("master-key", samples -> samples.flag("lazuli.master.key.missing",
                "1 if the cloud has a master key that this node cannot use", keyring.state().isLocked()));
    }
}
