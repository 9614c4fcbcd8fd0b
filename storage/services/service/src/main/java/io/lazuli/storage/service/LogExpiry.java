package io.lazuli.storage.service;

import io.lazuli.fabric.account.AccountReply;
import io.lazuli.fabric.account.AccountService;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.protocol.analytics.LogContainers;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the expired Storage Analytics logs of all accounts, also of those that get no requests any more. */
public record LogExpiry(LogContainers containers, Set<String> configured, AccountService created, Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(LogExpiry.class);
    private static final int PAGE_ACCOUNTS = 100;

    /** Blocks. */
    public void run() {
        configured.forEach(this::expire);
        for (Optional<String> marker = Optional.of(""); marker.isPresent(); ) {
            AccountReply.Listed page = Blocking.await(created.list(marker.get(), PAGE_ACCOUNTS));
            page.accounts().forEach(account -> expire(account.name()));
            marker = page.next();
        }
    }

    private void expire(String account) {
        try {
            containers.expire(account, Instant.ofEpochMilli(clock.settledMillis()));
        } catch (StorageException e) {
            LOG.warn("expired logs of account {} stay until the next round: {}", account, e.getMessage());
        }
    }
}
