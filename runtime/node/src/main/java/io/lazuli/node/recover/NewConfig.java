package io.lazuli.node.recover;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.cli.local.NodeConf;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.kernel.files.CloudFiles;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.ports.PortTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration of the recovered node. {@code node.conf} has what is the node's own. {@code cloud.conf} has the rest of an
 * old node's file, with its variables unresolved, and a new name of the cloud: by that old nodes are refused on every port.
 *
 * @param oldFile empty if none was found
 * @param cloud what all nodes of the new cloud have alike
 * @param second whether the old cloud goes on. Then the new one runs no deployments, makes no backups, and signs people in at
 *     an address of its own
 * @param lostTls whether the old file had settings of TLS, which the new one lacks
 */
record NewConfig(Optional<Path> oldFile, String cloudName, Config cloud, Map<String, Integer> ports, boolean second,
        boolean lostTls) {

    static final String NODE_FILE = "node.conf";
    static final String NODE_ID = "node-1";
    static final String CLOUD_NAME = "lazuli.cloud.name";

    private static final List<String> OF_ONE_NODE =
            List.of("lazuli.node", "lazuli.ports", "lazuli.join", CLOUD_NAME, MovedAddresses.KEY, "lazuli.master-key",
                    SettingsFile.SETTING);
    private static final String SUFFIX = "-recovered-";
    /** So that the new name has at most 63. */
    private static final int MAX_OLD_NAME_CHARS = 40;

    static NewConfig of(Optional<Path> oldFile, List<Path> oldData, Optional<Integer> portOffset, boolean second)
            throws IOException {
        if (oldFile.isPresent() && !Files.isRegularFile(oldFile.get())) {
            throw new RecoveryException("there is no configuration file " + oldFile.get());
        }
        try {
            Config old = withCloudFiles(oldFile, oldData);
            Config known = old.withFallback(ConfigFactory.defaultReferenceUnresolved())
                    .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
            String name = newName(known);
            Config cloud = old;
            if (second) {
                cloud = cloud.withoutPath("lazuli.backup");
                for (String key : PortTable.publicUrlKeys()) {
                    cloud = cloud.withoutPath(key);
                }
            }
            // The old nodes' certificates are not those of the new node, and their places may be gone.
            boolean lostTls = !cloud.withoutPath("lazuli.tls").equals(cloud);
            cloud = cloud.withoutPath("lazuli.tls");
            for (String path : OF_ONE_NODE) {
                cloud = cloud.withoutPath(path);
            }
            Map<String, Integer> ports = portOffset.isPresent() || oldFile.isEmpty()
                    ? PortPlan.ports(1, portOffset.orElse(0))
                    : ports(oldFile.get(), known);
            return new NewConfig(oldFile, name, cloud.withValue(CLOUD_NAME, ConfigValueFactory.fromAnyRef(name)), ports, second,
                    lostTls);
        } catch (ConfigException | SettingsException e) {
            throw new RecoveryException(
                    "cannot use the old configuration: " + e.getMessage() + "; --old-config FILE names another");
        }
    }

    /** The old disks may be mounted elsewhere than the old file says, so their settings count too. The newest win. */
    private static Config withCloudFiles(Optional<Path> oldFile, List<Path> oldData) {
        Config own = oldFile.map(ConfigFile::parse).orElse(ConfigFactory.empty());
        Optional<CloudFiles> files = oldFile.map(file -> CloudFiles.of(file, own));
        SettingsFile settings = Stream.concat(files.map(CloudFiles::next).stream(),
                        oldData.stream().flatMap(data -> SettingsFile.readIfSound(data.resolve(SettingsFile.NAME)).stream()))
                .max(Comparator.comparingLong(SettingsFile::revision)).orElse(SettingsFile.EMPTY);
        AdminToken token =
                new AdminToken(files.flatMap(CloudFiles::tokenFile), oldData.stream().findFirst(), Optional.empty());
        // If the token's file is lost, the new cloud gets a new token.
        token.refresh();
        return token.over(own).withFallback(settings.toConfig());
    }

    /** Where the old configuration expects its master key. It is empty if that depends on a variable which is not set. */
    Optional<Path> oldKeyFile() {
        return oldFile.flatMap(file -> {
            Path home = DataDirectory.homeOf(file);
            try {
                return Optional.of(MasterKeyFile.locate(ConfigFile.parse(file)
                        .withFallback(ConfigFactory.parseMap(Map.of(DataDirectory.HERE, home.toString())))
                        .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true)), home));
            } catch (ConfigException.NotResolved fromVariable) {
                return Optional.empty();
            }
        });
    }

    private static String newName(Config old) {
        String name;
        try {
            name = old.getString(CLOUD_NAME).replaceFirst(SUFFIX + "[0-9a-f]{8}$", "");
        } catch (ConfigException.NotResolved fromVariable) {
            name = "lazuli";
        }
        return name.substring(0, Math.min(name.length(), MAX_OLD_NAME_CHARS)) + SUFFIX
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    }

    /** Those of the old node; of a cloud of {@code lazuli up} those of its first node, which clients know. */
    private static Map<String, Integer> ports(Path file, Config old) throws IOException {
        boolean ofUp = Files.readString(file, StandardCharsets.ISO_8859_1).startsWith("# Written by 'lazuli up'");
        String id = ofUp ? old.getString("lazuli.node.id") : NODE_ID;
        int number = id.matches("node-[1-9][0-9]?") ? Integer.parseInt(id.substring("node-".length())) : 1;
        Map<String, Integer> ports = PortPlan.ports(1, 0);
        ports.replaceAll((name, first) -> old.getInt("lazuli.ports." + name) - (PortPlan.ports(number, 0).get(name) - first));
        return ports;
    }

    /** Writes {@code node.conf} last. */
    void write(Path node, List<Path> disks) throws IOException {
        Path shared = Files.createFile(node.resolve(NodeConf.CLOUD_FILE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(shared, "# Written by 'lazuli recover': what all nodes have alike. Keep the cloud's name.\n"
                + cloud.root().render(ConfigRenderOptions.defaults().setOriginComments(false).setComments(false).setJson(false)));
        DurableFiles.sync(shared);
        String diskLine = disks.isEmpty() ? ""
                : "\n    disks = " + disks.stream().map(disk -> ConfigUtil.quoteString(disk.toString())).toList();
        DurableFiles.replace(node.resolve(NODE_FILE), """
                # Written by 'lazuli recover'; edit it freely, it is never overwritten.
                include required("%s")
                lazuli {
                  node {
                    id = "%s"
                    data-dir = ${%s}%s
                    # For several machines: this machine's address. The cloud stores it and the ports at the first start.
                    host = "127.0.0.1"
                    # Without "compute" no deployment runs on this node.
                    roles = [storage, %sedge]
                  }
                  ports {
                %s  }
                }
                """.formatted(NodeConf.CLOUD_FILE, NODE_ID, DataDirectory.HERE, diskLine, second ? "" : "compute, ",
                ports.entrySet().stream()
                .map(port -> "    " + port.getKey() + " = " + port.getValue() + "\n").collect(Collectors.joining())));
    }
}
