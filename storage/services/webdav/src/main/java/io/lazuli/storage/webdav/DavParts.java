package io.lazuli.storage.webdav;

import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.identity.Principal;
import java.util.concurrent.Executor;

/** What all requests of a node share. */
record DavParts(Drive drive, Locks locks, Members members, AccountKeys accounts, Executor threads, Clock clock) {

    /** For one request, whose changes have that author. */
    DavParts by(Principal user) {
        return new DavParts(drive.by(user), locks, members, accounts, threads, clock);
    }
}
