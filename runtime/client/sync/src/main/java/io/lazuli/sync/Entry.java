package io.lazuli.sync;

import java.util.Optional;

/** What the state knows about a name: what was agreed, and what the container has. */
record Entry(String name, Optional<Base> base, Optional<Remote.Item> remote) {

    boolean isKnown() {
        return base.isPresent() || remote.isPresent();
    }

    boolean remoteIs(Remote.Kind kind) {
        return remote.isPresent() && remote.get().kind() == kind;
    }

    Optional<String> etag() {
        return remote.map(Remote.Item::etag);
    }

    Optional<Base> fileBase() {
        return base.filter(agreed -> !agreed.isFolder());
    }

    /** Whether the local file is known to have the agreed bytes. */
    boolean agreesWith(FileFingerprint fingerprint) {
        return fileBase().filter(agreed -> agreed.fingerprint().isUnchanged(fingerprint)).isPresent();
    }

    /** Whether only reading the local file can tell that. */
    boolean mayAgreeWith(FileFingerprint fingerprint) {
        return fileBase().filter(agreed -> agreed.fingerprint().length() == fingerprint.length()).isPresent()
                && !agreesWith(fingerprint);
    }
}
