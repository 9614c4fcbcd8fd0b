package io.lazuli.host.code;

import java.net.URI;
import java.nio.file.Path;

/**
 * What the node has set aside for one run of an instance.
 *
 * @param host with {@code port} where a web instance listens
 * @param port 0 for other kinds
 * @param workDirectory exists and is empty when the run starts; removed after it
 * @param rolesUrl a web role of the same deployment is reached at this, its name and a slash
 */
public record CodePlace(String host, int port, Path workDirectory, URI rolesUrl) {}
