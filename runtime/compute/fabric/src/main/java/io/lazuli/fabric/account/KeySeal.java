package io.lazuli.fabric.account;

import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Seals the keys of accounts on their way to the keeper, and opens them on the way back. The keeper needs no master key. */
record KeySeal(Keyring keyring) {

    CompletionStage<AccountKey> seal(String account, AccountKey key) {
        return keyring.seal(context(account), key.base64()).thenApply(AccountKey::new);
    }

    /** A key that is lost stays sealed. */
    CompletionStage<Account> open(Account account) {
        long version = account.changedAtVersion();
        return open(account.name(), account.key1()).thenCompose(key1 -> open(account.name(), account.key2())
                .thenApply(key2 -> account.withKey(1, key1, version).withKey(2, key2, version)));
    }

    /** One after the other, so that only the first may have to read the store. */
    CompletionStage<AccountChanges> open(AccountChanges changes) {
        List<Account> opened = new ArrayList<>();
        CompletionStage<?> done = CompletableFuture.completedStage(null);
        for (Account account : changes.accounts()) {
            done = done.thenCompose(before -> open(account)).thenAccept(opened::add);
        }
        return done.thenApply(
                all -> new AccountChanges(changes.fromVersion(), changes.toVersion(), changes.currentVersion(), opened));
    }

    private CompletionStage<AccountKey> open(String account, AccountKey key) {
        return keyring.open(context(account), key.base64()).thenApply(AccountKey::new).exceptionallyCompose(failure ->
                KeyringException.is(KeyringException.Reason.LOST, failure)
                        ? CompletableFuture.completedStage(key) : CompletableFuture.failedStage(failure));
    }

    private static String context(String account) {
        return "account/" + account;
    }
}
