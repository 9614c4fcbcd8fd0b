package io.lazuli.fabric.service;

import io.lazuli.host.Identities;
import io.lazuli.host.StartFailure;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.role.CloudService;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.ConnectionString;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.ManagedIdentities;
import io.lazuli.security.identity.ManagedIdentities.Holder;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.identity.LivingDeployments;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.Tenancy;
import java.net.URI;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Gives the roles of this node the identities of their deployments, and the addresses to which they may send tokens. */
record CloudIdentities(ServiceContext node, RoleEndpoints addresses) implements Identities {

    @Override
    public StorageAccess keyless(Tenancy tenancy) {
        if (TlsMode.ofPort(node.config(), "queue") == TlsMode.OFF) {
            throw new StartFailure(StartFailure.Kind.LASTING, "'identity = on' needs HTTPS for storage, because Azure's SDKs send"
                    + " tokens over nothing else; set lazuli.tls.storage = optional on all nodes, as 'TLS' in the manual tells");
        }
        return new StorageAccess("", addresses.queues().stream().map(queue -> URI.create(url("queue", queue, tenancy))).toList(),
                account(tenancy), "");
    }

    @Override
    public Map<CloudService, String> endpoints(Tenancy tenancy) {
        HostPort queues = addresses.queues().getFirst();
        // The node that serves the queues has its ports at the same distances as this one.
        int management = queues.port() + port("admin") - port("queue");
        Map<CloudService, String> urls = new EnumMap<>(Map.of(CloudService.QUEUE, url("queue", queues, tenancy),
                CloudService.ISSUER, issuer(), CloudService.MANAGEMENT, root("admin", new HostPort(queues.host(), management))));
        addresses.blobs().ifPresent(blobs -> urls.put(CloudService.BLOB, url("blob", blobs, tenancy)));
        addresses.tables().ifPresent(tables -> urls.put(CloudService.TABLE, url("table", tables, tenancy)));
        return urls;
    }

    /** With HTTPS wherever the port has it. */
    String root(String port, HostPort address) {
        return ConnectionString.root(
                TlsMode.ofPort(node.config(), port) == TlsMode.OFF ? "http" : "https", address.host(), address.port());
    }

    private String url(String port, HostPort address, Tenancy tenancy) {
        return root(port, address) + "/" + account(tenancy);
    }

    private int port(String name) {
        return node.config().getInt("lazuli.ports." + name);
    }

    private String account(Tenancy tenancy) {
        return tenancy.account().isEmpty() ? node.require(ConfiguredAccounts.class).home().account() : tenancy.account();
    }

    @Override
    public String issuer() {
        return node.require(Authenticator.class).issuer();
    }

    @Override
    public CompletionStage<ManagedIdentities.Token> token(InstanceSpec instance, String resource) {
        return holder(instance).thenCompose(holder -> node.require(ManagedIdentities.class).token(holder, resource));
    }

    @Override
    public CompletionStage<String> roleSecret(InstanceSpec instance) {
        return holder(instance).thenCompose(holder -> node.require(ManagedIdentities.class).roleSecret(holder));
    }

    /** A controller of an earlier version has not said when the deployment was created. Its instances run on after an upgrade. */
    private CompletionStage<Holder> holder(InstanceSpec instance) {
        String name = instance.key().deployment();
        CompletionStage<Long> created = instance.deploymentCreatedAtMillis() != 0
                ? CompletableFuture.completedStage(instance.deploymentCreatedAtMillis())
                : node.require(LivingDeployments.class).find(name).thenApply(found -> found
                        .orElseThrow(() -> IdentityException.refused("the deployment was removed")).createdAtMillis());
        return created.thenApply(atMillis -> new Holder(name, atMillis, instance.tenancy().project()));
    }
}
