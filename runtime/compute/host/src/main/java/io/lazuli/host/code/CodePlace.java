package io.lazuli.host.code;

import io.lazuli.host.link.LinkAddress;
import io.lazuli.spec.instance.WorkflowAccess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * What the node has set aside for one run of an instance.
 *
 * @param host with {@code port} where a web instance listens
 * @param port 0 for other kinds
 * @param workDirectory exists only after {@link #makeWorkDirectory}; removed after the run
 * @param rolesUrl a web role of the same deployment is reached at this, its name and a slash
 */
public record CodePlace(String host, int port, Path workDirectory, URI rolesUrl, LinkAddress link, WorkflowAccess workflows) {

    public CodePlace(String host, int port, Path workDirectory, URI rolesUrl, LinkAddress link) {
        this(host, port, workDirectory, rolesUrl, link, WorkflowAccess.NONE);
    }

    /** Where the node connects to the instance. For a wildcard address Java would look up the machine's name, which may fail. */
    public String localHost() {
        return host.equals("0.0.0.0") || host.equals("::") ? "127.0.0.1" : host;
    }

    /** Made on demand, so that a role which needs no directory also starts on a full disk. Blocks; may be repeated. */
    public Path makeWorkDirectory() throws IOException {
        return Files.isDirectory(workDirectory) ? workDirectory : Files.createDirectories(
                workDirectory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
}
