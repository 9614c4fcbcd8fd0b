package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.KeysUnknownException;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.hub.HubReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the routes work on.
 *
 * @param development whether hubs appear at their first start of a workflow, or signal to an entity
 */
public record Backing(Hubs hubs, AccountKeys keys, HubsOfDeployments ofDeployments, boolean development, Clock clock) {

    private static final Logger LOG = LoggerFactory.getLogger(Backing.class);
    /** A list does not wait for a hub that moves. */
    private static final long OVERVIEW_TIMEOUT_MILLIS = 3_000;

    /** @throws ApiException if there is no such account, or if this node cannot tell now */
    List<SigningKey> keysOf(String account) {
        List<SigningKey> known;
        try {
            known = keys.keysOf(account);
        } catch (KeysUnknownException e) {
            throw ApiException.busy(e.getMessage());
        }
        if (known.isEmpty()) {
            throw new ApiException(404, "AccountNotFound", "there is no account '" + account + "'");
        }
        return known;
    }

    /** Checks the account, and the form of the name. */
    HubName name(String account, String hub) {
        keysOf(account);
        return new HubName(account, hub);
    }

    HubClient client(String account, String hub) {
        return hubs.client(name(account, hub));
    }

    /** Empty if the hub does not tell it in time. */
    static CompletionStage<Optional<HubReply.Overview>> overview(HubClient hub) {
        return hub.overview().toCompletableFuture().copy().orTimeout(OVERVIEW_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .handle((overview, failure) -> {
                    if (failure != null) {
                        LOG.debug("the hub {} has given no overview: {}", hub.name(), failure.toString());
                    }
                    return Optional.ofNullable(overview);
                });
    }
}
