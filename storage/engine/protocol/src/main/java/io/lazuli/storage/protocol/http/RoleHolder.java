package io.lazuli.storage.protocol.http;

import io.lazuli.security.AccountKeys;
import io.lazuli.security.RefusedException;
import io.lazuli.security.identity.DataAction;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.SecondLook;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The principal whose data roles decide a request: that of a bearer token, or the owner of a delegation key. Any thread.
 *
 * @param principal as it was when it was last asked for
 */
record RoleHolder(Source source, AccountKeys accounts, String account, Principal principal) {

    /** Tells the principal, as {@link Login} does. */
    record Source(
            Optional<Login> login, Supplier<CompletableFuture<Principal>> current,
            Supplier<CompletableFuture<Principal>> newest) {

        Source(Login login) {
            this(Optional.of(login), login::current, login::newest);
        }
    }

    /** Fails with {@link RefusedException} or {@link IdentityException} unless the need is met. */
    static CompletableFuture<RoleHolder> meeting(DataAction.Need need, Source source, AccountKeys accounts, String account) {
        return SecondLook.judge(source.current().get(), source.newest(), principal -> {
            RoleHolder holder = new RoleHolder(source, accounts, account, principal);
            holder.require(need);
            return holder;
        });
    }

    /** The same holder as it is now, if it meets the need. */
    CompletableFuture<RoleHolder> meeting(DataAction.Need need) {
        return meeting(need, source, accounts, account);
    }

    CompletableFuture<RoleHolder> newest() {
        return source.newest().get().thenApply(newest -> new RoleHolder(source, accounts, account, newest));
    }

    /** @throws RefusedException unless the account exists and a role allows it */
    void require(DataAction.Need need) {
        if (!need.isMetBy(principal, account) || accounts.keysOf(account).isEmpty()) {
            throw RefusedException.of(RefusedException.Reason.PERMISSION);
        }
    }
}
