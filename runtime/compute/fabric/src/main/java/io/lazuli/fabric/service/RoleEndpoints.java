package io.lazuli.fabric.service;

import io.lazuli.kernel.HostPort;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.ConnectionString;
import io.lazuli.spec.instance.StorageAccess;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Where the roles of one node reach the cloud.
 *
 * @param queues the first is preferred; empty only on a node that runs no roles
 */
public record RoleEndpoints(
        List<HostPort> queues, Optional<HostPort> tables, Optional<HostPort> blobs, HostPort gateway, HostPort workflows) {

    /** Turns an endpoint into the URL that roles use, without a path. */
    interface Urls {
        String of(String port, HostPort endpoint);
    }

    StorageAccess storageAccess(ConfiguredAccounts.Credential home, Urls urls) {
        BiFunction<String, HostPort, URI> ofAccount = (port, endpoint) ->
                URI.create(urls.of(port, endpoint) + "/" + home.account());
        List<URI> queueUrls = queues.stream().map(endpoint -> ofAccount.apply("queue", endpoint)).toList();
        ConnectionString all =
                new ConnectionString(home.account(), home.key(), blobs.map(endpoint -> ofAccount.apply("blob", endpoint)),
                Optional.of(queueUrls.getFirst()), tables.map(endpoint -> ofAccount.apply("table", endpoint)));
        return new StorageAccess(all.text(), queueUrls, home.account(), home.key());
    }
}
