package io.lazuli.storage.webdav;

import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import java.util.concurrent.Executor;

/** What all requests of a node share. */
record DavParts(Drive drive, Locks locks, Members members, AccountKeys accounts, Executor threads, Clock clock) {}
