package io.lazuli.fleet.authority;

import com.typesafe.config.Config;
import io.lazuli.api.ApiException;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.AdminTokenFile;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.IdentityFiles;
import io.lazuli.net.certificate.JoinToken;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.NodeCredentials;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.net.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The files from which a node starts: its certificate, its roots, the master key and the admin token. Methods block. */
final class NodeKeyFiles {

    private static final String BROWSER_ROOT = "browser-ca.pem";

    private final CloudTls tls;
    private final Optional<Path> directory;
    private final Path masterKey;
    private final String configuredToken;

    NodeKeyFiles(CloudTls tls, Config config) {
        this.tls = tls;
        this.directory = TlsSettings.path(config, "lazuli.tls.directory");
        this.masterKey = MasterKeyFile.locate(config, Path.of(config.getString(DataDirectory.HERE)));
        this.configuredToken = config.getString("lazuli.admin.token");
    }

    NodeTls tls() {
        return tls.nodes().orElseThrow(() -> new ApiException(409, "NoTlsBetweenNodes",
                "the nodes speak no TLS with each other; the manual's page TLS tells how to turn it on"));
    }

    Identity identity() {
        return tls().credentials().identity();
    }

    boolean isIssuedBy(String pin) {
        return tls.nodes().isPresent() && identity().chain().stream().map(JoinToken::pinOf).anyMatch(pin::equals);
    }

    List<MasterKey> masterKeys() throws IOException {
        return MasterKeyFile.read(masterKey);
    }

    /** Empty if the cloud has none. */
    String adminToken() throws IOException {
        return directory.isEmpty() ? configuredToken : AdminTokenFile.read(file(AdminTokenFile.NAME)).orElse(configuredToken);
    }

    /** Why the node cannot replace its files, with the remedy. */
    Optional<String> obstacle() {
        TlsSettings settings = tls.settings();
        if (directory.isEmpty() || !settings.authorities().equals(Optional.of(file(CaDirectory.AUTHORITIES)))
                || !settings.node().equals(Optional.of(new IdentityFiles(file(CaDirectory.NODE))))
                || settings.issuer().filter(issuer -> !issuer.startsWith(directory.get())).isPresent()) {
            return Optional.of("lazuli.tls.ca, node or issuer names a file outside lazuli.tls.directory; remove that setting");
        }
        if (!(identity().key() instanceof ECPrivateKey)) {
            return Optional.of("its key is no EC key; 'lazuli certs add' makes one");
        }
        return Stream.of(directory.get(), masterKey.getParent()).filter(place -> !Files.isWritable(place)).findFirst()
                .map(place -> "it cannot write to " + place + "; keep its files in a directory of the node's user");
    }

    void useAdminToken(String token) throws IOException {
        DurableFiles.replaceSecret(file(AdminTokenFile.NAME), AdminTokenFile.text(token));
    }

    /** Makes it the last key of the file, which a change demands. */
    void addMasterKey(MasterKey key) throws IOException {
        List<MasterKey> keys = masterKeys();
        if (keys.isEmpty() || !keys.getLast().equals(key)) {
            MasterKeyFile.write(masterKey, Stream.concat(keys.stream().filter(old -> !old.equals(key)), Stream.of(key)).toList());
        }
    }

    /** Returns when handshakes use these roots. */
    void trust(List<X509Certificate> roots) throws IOException {
        DurableFiles.replace(file(CaDirectory.AUTHORITIES), Pem.of(roots));
        load(credentials -> credentials.authorities().equals(roots));
    }

    /** Certifies the same key and names again, and returns when handshakes use that. */
    void reissue(NodeId node, Issuers issuers, long nowMillis) throws IOException {
        X509Certificate former = identity().certificate();
        List<X509Certificate> chain = issuers.certify(node, Certificates.names(former), former.getPublicKey(), nowMillis);
        DurableFiles.replaceSecret(file(CaDirectory.NODE), new Identity(chain, identity().key()).pem());
        load(credentials -> credentials.identity().chain().equals(chain));
    }

    void useForBrowsers(String root, String issuer) throws IOException {
        if (!issuer.isEmpty() && tls.settings().issuer().isPresent()) {
            DurableFiles.replace(file(BROWSER_ROOT), root);
            DurableFiles.replaceSecret(tls.settings().issuer().get(), issuer);
        }
    }

    private void load(Predicate<NodeCredentials> isLoaded) throws IOException {
        // A file is used when two looks in a row have found it unchanged.
        tls.reload();
        tls.reload();
        if (!isLoaded.test(tls().credentials())) {
            throw new IOException("its new files are not in use: " + String.join("; ", tls.problems()));
        }
    }

    private Path file(String name) {
        return directory.orElseThrow().resolve(name);
    }
}
