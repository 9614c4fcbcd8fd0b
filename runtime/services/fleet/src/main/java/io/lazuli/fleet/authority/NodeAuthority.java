package io.lazuli.fleet.authority;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.Salvage;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.periodic.Periodic;
import java.nio.file.Path;
import java.security.SecureRandom;

/** The CA that a cloud keeps. With it the cloud admits machines, renews certificates, and locks a stolen node out. */
public final class NodeAuthority implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("authority").storing(RowKind.documents(CaStateStore.DOCUMENT,
                new RowKind.Transient("the cloud that gets a backup has its own CA, and no token may come back")));
    }

    @Override
    public void start(ServiceContext node) {
        CloudTls tls = node.require(CloudTls.class);
        CaStateStore store =
                new CaStateStore(node.documents(), node.require(Keyring.class), new NodeKeyFiles(tls, node.config()));
        SecureRandom random = new SecureRandom();
        node.routes(new AuthorityRoutes(new StoredAuthority(node, store, random), new Admissions(node, store, random))::addTo);
        if (tls.nodes().isPresent()) {
            CredentialReconciler reconciler = new CredentialReconciler(node, store, version());
            node.repeat(new Periodic.OnEveryNode("credentials", CredentialReconciler.INTERVAL, reconciler));
            node.metrics("authority", samples ->
                    samples.flag("lazuli.authority.rotating", "1 while the cloud replaces its CA", reconciler.isRotating()));
        }
    }

    private static String version() {
        Config build = ConfigFactory.parseFile(Path.of(System.getProperty("lazuli.home", "."), "build.properties").toFile());
        return build.hasPath("version") ? build.getString("version") : "";
    }

    /** A recovered replica may be old, and so hold tokens and keys that were revoked. */
    @Override
    public void recover(Salvage salvage) {
        if (!CaState.parse(StoredDocuments.read(salvage.store(), CaStateStore.DOCUMENT)).equals(CaState.NONE)) {
            StoredDocuments.write(salvage.store(), CaStateStore.DOCUMENT, CaState.NONE.text());
            salvage.findings().item("the cloud's CA and its tokens for joining are dropped; to invite machines again, turn TLS on"
                    + " with a new CA, and run 'lazuli certs hand-over'");
        }
    }
}
