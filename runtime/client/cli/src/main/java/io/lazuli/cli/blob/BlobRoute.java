package io.lazuli.cli.blob;

import io.lazuli.api.Endpoint;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.api.storage.OfAccount;
import io.lazuli.cli.account.OwnAccount;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.local.ConnectionString;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.storage.client.Credential;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a token of the management API reaches the blobs of an account.
 *
 * @param endpoints one for each node; a container's name follows each
 * @param key empty if the endpoints are those of the management API, which signs the requests
 * @param keysOff only an owner learns it
 */
public record BlobRoute(String account, List<String> endpoints, Optional<String> key, boolean keysOff,
        Optional<String> publicUrl) {

    /** Without an account, it takes the project's own. */
    public static BlobRoute find(AdminClient admin, Optional<String> named) {
        String account = named.orElseGet(() -> ownAccount(admin));
        // The token may be an operator's, and to ask for keys in vain would fill the audit log with refusals.
        if (admin.hasLimitedToken() && admin.call(AccessApi.WHOAMI).grants().stream()
                .noneMatch(grant -> grant.role().equals("owner"))) {
            return byProxy(admin, account, false);
        }
        AccountApi.Keys keys;
        try {
            keys = admin.call(AccountApi.KEYS, new OfAccount(account));
        } catch (AdminException e) {
            if (admin.hasLimitedToken() && e.status() == HttpURLConnection.HTTP_FORBIDDEN) {
                return byProxy(admin, account, false);
            }
            throw e;
        }
        if (Boolean.TRUE.equals(keys.off())) {
            return byProxy(admin, account, true);
        }
        StatusApi.Status status = admin.call(StatusApi.STATUS);
        List<String> endpoints = status.nodes().stream().filter(node -> node.state().equals("up"))
                .map(node -> node.endpoints().getOrDefault("blob", "")).filter(endpoint -> !endpoint.isEmpty())
                .map(endpoint -> endpoint + "/" + account).toList();
        if (endpoints.isEmpty() || keys.key1().isEmpty()) {
            throw new CliException("no node that serves the blobs of " + account + " is up; 'lazuli status' shows the nodes");
        }
        return new BlobRoute(account, endpoints, Optional.of(keys.key1()), false,
                status.publicAddresses().ofAccount("blob", account));
    }

    /** For requests to the storage proxy of the management API. */
    public static Credential proxyCredential(AdminClient admin) {
        return (method, uri, headers) -> {
            Map<String, String> more = new HashMap<>(headers);
            admin.tokenText().ifPresent(value -> more.put("Authorization", "Bearer " + value));
            return new Credential.Signed(uri, more);
        };
    }

    private static BlobRoute byProxy(AdminClient admin, String account, boolean keysOff) {
        return new BlobRoute(account, admin.endpoints().stream()
                .map(node -> node + Endpoint.BASE + "/storage/" + account + "/blob").toList(), Optional.empty(), keysOff,
                Optional.empty());
    }

    /** Nodes of earlier releases do not tell it. */
    private static String ownAccount(AdminClient admin) {
        return Lookup.unless(refusal -> refusal.status() == HttpURLConnection.HTTP_NOT_FOUND && !admin.mayBeInOtherProject(),
                () -> OwnAccount.name(admin)).orElse(ConnectionString.ACCOUNT);
    }

    @Override
    public String toString() {
        return "BlobRoute" + endpoints;
    }
}
