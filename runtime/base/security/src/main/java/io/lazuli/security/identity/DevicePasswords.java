package io.lazuli.security.identity;

import java.util.concurrent.CompletableFuture;

/** Checks the passwords that users have made for their devices. Only WebDAV takes them. Any thread; nothing here blocks. */
public interface DevicePasswords {

    /**
     * The result is complete at once for a password that was accepted before, so callers need no cache. It fails with an
     * {@link IdentityException}, which is {@code UNAVAILABLE} for an address that has guessed too often. The login ends when the
     * password is revoked.
     *
     * @param client the address of the sender
     */
    CompletableFuture<Login> verify(String user, String password, String client);
}
