package io.lazuli.net.tls;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.SettingsException;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.IdentityFiles;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.RevokedSerials;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All certificates of one node, as its files have them. It outlasts the node's lives. One thread reloads, and any may read. */
public final class CloudTls {

    private static final Logger LOG = LoggerFactory.getLogger(CloudTls.class);

    /** What a certificate is for. */
    public enum Use { NODE, AUTHORITY, CLIENTS }

    /**
     * One certificate that the node relies on.
     *
     * @param source its file, or {@code ACME}
     */
    public record InUse(Use use, String source, X509Certificate certificate) {}

    private final TlsSettings settings;
    private final Clock clock;
    private final Optional<WatchedFiles<NodeCredentials>> credentials;
    private final Optional<WatchedFiles<Set<String>>> revoked;
    /** The node's own certificate, where only clients see it. */
    private final Optional<WatchedFiles<Identity>> own;
    private final Optional<WatchedFiles<Identity>> issuer;
    private final List<WatchedFiles<Identity>> configured;
    private final Optional<NodeTls> nodes;
    private final ServerCertificates certificates;
    private final Trust trust;
    private LoopbackAuthority loopbackAuthority;

    /**
     * Reads the files. Those that only optional HTTPS needs may be unusable; {@link #problems} names them.
     *
     * @param host {@code lazuli.node.host}
     * @throws SettingsException if a file cannot be used that is required
     */
    public CloudTls(TlsSettings settings, String host, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        boolean clients = settings.isForClients();
        credentials = settings.node().filter(files -> settings.isBetweenNodes()).map(files -> watchCredentials(files, host));
        revoked = settings.revoked().filter(file -> settings.isBetweenNodes())
                .map(file -> new WatchedFiles<>(List.of(file), former -> RevokedSerials.read(file)));
        own = settings.node().filter(files -> clients && !settings.isBetweenNodes()).map(this::watch);
        issuer = settings.issuer().filter(file -> clients).map(file -> watch(new IdentityFiles(file)));
        configured = clients ? settings.certificates().stream().map(this::watch).toList() : List.of();
        Stream.<WatchedFiles<?>>concat(credentials.stream(), revoked.stream()).forEach(files -> require(files, "nodes"));
        certificates = new ServerCertificates(settings.nativeEngine(), clock);
        nodes = credentials.map(files -> new NodeTls(files.value().orElseThrow(), settings.limits(), settings.nativeEngine()));
        trust = Trust.PUBLIC_ROOTS.and(settings.authorities());
        settings.modes().forEach((port, mode) -> {
            // One that is left serves, so a certificate that a tool has yet to make stops no start.
            if (mode == TlsMode.REQUIRED && nodes.isEmpty() && forClients().allMatch(files -> files.value().isEmpty())) {
                forClients().forEach(files -> require(files, port));
            }
        });
        applyRevocations();
        applyToClients();
    }

    public TlsSettings settings() {
        return settings;
    }

    /** Empty if the nodes speak plain TCP with each other. */
    public Optional<NodeTls> nodes() {
        return nodes;
    }

    public ServerCertificates certificates() {
        return certificates;
    }

    /** It is made at the first call, which blocks. */
    public synchronized LoopbackAuthority loopbackAuthority() {
        if (loopbackAuthority == null) {
            loopbackAuthority = LoopbackAuthority.create(settings.nativeEngine(), clock);
        }
        return loopbackAuthority;
    }

    /** For the node's own HTTP clients: the public roots and the cloud's CA. */
    public Trust trust() {
        return trust;
    }

    /** The node that the certificate was made for, if it says so. */
    public Optional<String> nodeName() {
        return nodes.flatMap(tls -> Certificates.node(tls.credentials().identity().certificate()));
    }

    /** Looks at the files, and uses those that have changed. Blocks. */
    public synchronized void reload() {
        boolean changed = forClients().map(WatchedFiles::poll).toList().contains(true);
        if (credentials.isPresent() && credentials.get().poll()) {
            nodes.orElseThrow().use(credentials.get().value().orElseThrow());
            changed = true;
        }
        if (revoked.isPresent() && revoked.get().poll()) {
            applyRevocations();
        }
        if (changed) {
            applyToClients();
            LOG.info("certificates were read again");
        }
    }

    /** Why files cannot be used as they are now, as warnings for people. */
    public List<String> problems() {
        return Stream.<WatchedFiles<?>>concat(Stream.concat(credentials.stream(), revoked.stream()), forClients())
                .flatMap(files -> files.problem().stream().map(problem ->
                        problem + (files.value().isPresent() ? "; what was read before stays in use"
                        : "; it is used once it is mended")))
                .toList();
    }

    /** With the whole chains, because each link ends by itself. */
    public List<InUse> inUse() {
        List<InUse> all = new ArrayList<>();
        nodeIdentity()
                .ifPresent(identity -> add(all, Use.NODE, settings.node().orElseThrow().certificate().toString(), identity));
        nodes.ifPresent(tls -> tls.credentials().authorities().forEach(
                root -> all.add(new InUse(Use.AUTHORITY, settings.authorities().orElseThrow().toString(), root))));
        for (int i = 0; i < configured.size(); i++) {
            String source = settings.certificates().get(i).certificate().toString();
            configured.get(i).value().ifPresent(identity -> add(all, Use.CLIENTS, source, identity));
        }
        certificates.renewed().forEach(identity -> all.add(new InUse(Use.CLIENTS, "ACME", identity.certificate())));
        return all;
    }

    private static void add(List<InUse> all, Use use, String source, Identity identity) {
        all.add(new InUse(use, source, identity.certificate()));
        identity.chain().stream().skip(1).filter(link -> link.getNotAfter().before(identity.certificate().getNotAfter()))
                .forEach(link -> all.add(new InUse(Use.AUTHORITY, source, link)));
    }

    private Optional<Identity> nodeIdentity() {
        return nodes.map(tls -> tls.credentials().identity()).or(() -> own.flatMap(WatchedFiles::value));
    }

    private Stream<WatchedFiles<Identity>> forClients() {
        return Stream.concat(configured.stream(), Stream.concat(own.stream(), issuer.stream()));
    }

    private void applyToClients() {
        certificates.useFiles(configured.stream().flatMap(files -> files.value().stream()).toList(),
                issuer.flatMap(WatchedFiles::value).map(Issuer::new), nodeIdentity());
    }

    private void applyRevocations() {
        revoked.flatMap(WatchedFiles::value).ifPresent(serials -> nodes.orElseThrow().revoke(serials));
    }

    private static void require(WatchedFiles<?> files, String key) {
        files.problem().ifPresent(problem -> {
            throw new SettingsException("lazuli.tls." + key, "is required, but " + problem);
        });
    }

    private WatchedFiles<Identity> watch(IdentityFiles files) {
        return new WatchedFiles<>(files.files(), former -> unlessWorse(files, files.read(), former));
    }

    private WatchedFiles<NodeCredentials> watchCredentials(IdentityFiles files, String host) {
        Path authorities = settings.authorities().orElseThrow();
        return new WatchedFiles<>(Stream.concat(files.files().stream(), Stream.of(authorities)).toList(), former -> {
            NodeCredentials read = NodeCredentials.read(files, authorities, host, now());
            unlessWorse(files, read.identity(), former.map(NodeCredentials::identity));
            Optional<String> name = Certificates.node(read.identity().certificate());
            Optional<String> before = former.flatMap(known -> Certificates.node(known.identity().certificate()));
            if (name.isPresent() && before.isPresent() && !name.equals(before)) {
                throw new IOException(files.certificate() + " is that of " + name.get() + ", not of " + before.get());
            }
            return read;
        });
    }

    private Identity unlessWorse(IdentityFiles files, Identity read, Optional<Identity> former) throws IOException {
        if (!read.isValidAt(now()) && former.filter(known -> known.isValidAt(now())).isPresent()) {
            throw new IOException(files.certificate() + " is not valid now");
        }
        return read;
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.epochMillis());
    }
}
