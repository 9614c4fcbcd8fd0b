package io.lazuli.fabric.service;

import io.lazuli.host.StorageAccess;
import io.lazuli.kernel.HostPort;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.ConnectionString;
import java.util.List;
import java.util.Optional;

/**
 * Where the roles of one node reach the cloud.
 *
 * @param queues the first is preferred; empty only on a node that runs no roles
 */
public record RoleEndpoints(List<HostPort> queues, Optional<HostPort> tables, Optional<HostPort> blobs, HostPort gateway) {

    StorageAccess storageAccess(ConfiguredAccounts.Credential home) {
        List<ConnectionString> connections = queues.stream()
                .map(endpoint -> ConnectionString.ofQueue(home.account(), home.key(), endpoint.host(), endpoint.port())).toList();
        ConnectionString first = connections.getFirst();
        ConnectionString second = tables.map(endpoint -> first.withTables(endpoint.host(), endpoint.port())).orElse(first);
        ConnectionString all = blobs.map(endpoint -> second.withBlobs(endpoint.host(), endpoint.port())).orElse(second);
        return new StorageAccess(all.text(),
                connections.stream().map(connection -> connection.queueEndpoint().orElseThrow()).toList(), home.account(),
                home.key());
    }
}
