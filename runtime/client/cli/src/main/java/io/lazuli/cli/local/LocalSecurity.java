package io.lazuli.cli.local;

import com.typesafe.config.ConfigUtil;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Readies a cloud of this machine for teams. The settings are in {@code secure.conf}, which {@code tls.conf} includes. So they
 * reach all nodes, also later ones, and no {@code node.conf} is rewritten.
 *
 * @param keepsPublicKey whether {@code devstoreaccount1} keeps the published key, if it still has that
 */
public record LocalSecurity(boolean keepsPublicKey) {

    private static final String FILE = "secure.conf";
    /** A node must not start open because the file is lost. */
    private static final String INCLUDE = "include required(\"" + FILE + "\")";
    private static final int TOKEN_BYTES = 24;
    private static final int KEY_BYTES = 64;

    /** What will stop working in this cloud, one line each. It is empty if there is nothing to change. */
    public List<String> losses(List<LocalNode> nodes) {
        List<NodeConf> confs = nodes.stream().map(LocalNode::conf).toList();
        List<String> losses = new ArrayList<>();
        if (confs.stream().anyMatch(conf -> conf.adminToken().isEmpty())) {
            losses.add("requests to the management API, the metrics and the console without a token");
        }
        if (confs.stream().anyMatch(conf -> !conf.tls().betweenNodes())) {
            losses.add("nodes without a certificate of this cloud");
        }
        if (confs.stream().anyMatch(conf -> conf.development() && !conf.secured().checks())) {
            losses.add("workflow clients and workers outside of deployments that have no token of 'lazuli workflow token'");
            losses.add("copies of blobs from private addresses, and webhooks to such addresses");
            losses.add("the details on the gateway's error pages");
        }
        if (!keepsPublicKey && confs.stream().anyMatch(conf -> conf.development() && conf.secured().accountKey().isEmpty())) {
            losses.add("UseDevelopmentStorage=true, and the links, signatures and workflow tokens made with the public key of "
                    + ConnectionString.ACCOUNT + " (--keep-public-key keeps them)");
        }
        return losses;
    }

    public static boolean wasAppliedTo(CloudDirectory cloud) {
        return Files.exists(cloud.root().resolve(FILE));
    }

    /** For a start without {@code --secure}, after {@link LocalTls#configure}. A secured cloud must not open by accident. */
    static void requireIntact(CloudDirectory cloud) {
        if (!wasAppliedTo(cloud)) {
            return;
        }
        try {
            if (cloud.nodes().isEmpty()) {
                if (!LocalTls.includes(cloud, INCLUDE)) {
                    // It is left of a cloud whose nodes were deleted.
                    Files.delete(cloud.root().resolve(FILE));
                }
            } else if (!new LocalSecurity(true).losses(cloud.nodes()).isEmpty()) {
                throw new CliException("the cloud in " + cloud.root() + " was secured, but its tls.conf or a node.conf no longer"
                        + " says so; run 'lazuli secure'. To run it open, delete " + FILE + " and its line in tls.conf");
            }
        } catch (IOException e) {
            throw new CliException("cannot check " + cloud.root().resolve(FILE) + ": " + e);
        }
    }

    /** After {@link LocalTls#configure}, while no node runs. A token or key that the cloud has stays. */
    void configure(CloudDirectory cloud) {
        try {
            if (wasAppliedTo(cloud)) {
                LocalTls.include(cloud, INCLUDE);
            }
            List<LocalNode> existing = cloud.nodes();
            if (existing.isEmpty() || !losses(existing).isEmpty()) {
                write(cloud.root().resolve(FILE), existing);
                LocalTls.include(cloud, INCLUDE);
            }
        } catch (IOException e) {
            throw new CliException("cannot write " + cloud.root().resolve(FILE) + ": " + e);
        }
    }

    private void write(Path file, List<LocalNode> existing) throws IOException {
        Optional<String> key = existing.stream().flatMap(node -> node.conf().secured().accountKey().stream()).findFirst()
                .or(() -> Optional.of(Base64.getEncoder().encodeToString(random(KEY_BYTES))).filter(any -> !keepsPublicKey));
        String token = existing.stream().flatMap(node -> node.conf().adminToken().stream()).findFirst()
                .orElseGet(() -> HexFormat.of().formatHex(random(TOKEN_BYTES)));
        Path fresh = file.resolveSibling(FILE + ".new");
        Files.deleteIfExists(fresh);
        Files.createFile(fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        String keyLine = key.map(secret -> DevelopmentMode.ACCOUNT_KEY + " = " + ConfigUtil.quoteString(secret)).orElse("");
        DurableFiles.moveInto(Files.writeString(fresh, """
                # Written by 'lazuli secure' for all nodes of this cloud. Whoever reads it owns the cloud.
                lazuli.admin.token = %s
                %s = true
                %s
                """.formatted(ConfigUtil.quoteString(token), DevelopmentMode.SECURE, keyLine)), file);
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }
}
