package io.lazuli.host.network;

import io.lazuli.kernel.HostPort;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.role.NetworkOptions;
import java.io.IOException;
import java.net.URL;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The network that one run must have.
 *
 * @param storage that the run gets
 */
public record OwnNetwork(SandboxNetworks networks, InstanceSpec spec, StorageAccess storage) {

    private static final Pattern URL = Pattern.compile("http(s?)://(\\[[0-9A-Fa-f:.]+]|[\\w.-]+)(?::([0-9]{1,5}))?");
    private static final int HTTPS_PORT = 443;

    /**
     * Makes it, with a way to the run's storage and these further services. It blocks.
     *
     * @param variables with URLs that the node has chosen; never a setting of the deployment
     */
    public NetworkNamespace open(Stream<HostPort> services, Stream<String> variables) throws IOException {
        Stream<String> ofStorage = Stream.of(storage.connectionString(), storage.queueEndpoints().toString());
        return networks.open(spec, Stream.concat(services, Stream.concat(variables, ofStorage).flatMap(OwnNetwork::endpointsIn))
                .collect(Collectors.toSet()));
    }

    /** Those of all HTTP URLs in a text. */
    public static Stream<HostPort> endpointsIn(String text) {
        return URL.matcher(text).results().map(url -> new HostPort(url.group(2), url.group(3) != null
                ? Integer.parseInt(url.group(3)) : url.group(1).isEmpty() ? NetworkOptions.HTTP_PORT : HTTPS_PORT));
    }
}
