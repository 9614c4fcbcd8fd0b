package io.lazuli.cli.install;

import io.lazuli.cli.local.InstalledNode;
import io.lazuli.kernel.config.ShellQuoting;
import java.nio.file.Path;

/**
 * Where {@code init} and {@code join} put a node.
 *
 * @param home the directory of its configuration
 * @param system whether root installs it as a service, which runs as {@link #USER}
 */
record NodeLayout(Path home, Path data, boolean system) {

    static final String USER = "lazuli";
    static final String CONF = "node.conf";
    static final String JVM_OPTIONS = "jvm.options";
    static final String ENVIRONMENT = "environment";
    /** The files that the running node replaces. Root trusts nothing in there. */
    static final String CLOUD = "cloud";
    static final String BROWSER_CA = "browser-ca.pem";
    static final NodeLayout SYSTEM = new NodeLayout(InstalledNode.SYSTEM_DIRECTORY, Path.of("/var/lib/lazuli"), true);

    static NodeLayout below(Path directory) {
        Path home = directory.toAbsolutePath().normalize().resolve(InstalledNode.DIRECTORY);
        return new NodeLayout(home, home.resolve("data"), false);
    }

    Path conf() {
        return home.resolve(CONF);
    }

    Path cloudFile(String name) {
        return home.resolve(CLOUD).resolve(name);
    }

    /** Only the user who has installed the node can enter it. */
    Path setup() {
        return home.resolve("setup");
    }

    /** The node's note of the disk that has its data. */
    Path dataNote() {
        return home.resolve(CONF + ".data-dir");
    }

    /** A command of Lazuli for this node, as a person types it. */
    String command(String words) {
        return system ? "sudo lazuli " + words
                : "lazuli " + words + " --data " + ShellQuoting.quoteIfNeeded(home.getParent().toString());
    }
}
