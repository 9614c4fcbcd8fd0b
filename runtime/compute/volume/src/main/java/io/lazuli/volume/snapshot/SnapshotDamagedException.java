package io.lazuli.volume.snapshot;

import java.io.IOException;

/** Stored bytes of a snapshot are missing or wrong. Another try would not help. */
public final class SnapshotDamagedException extends IOException {

    private static final long serialVersionUID = 1;

    public SnapshotDamagedException(String message) {
        super(message);
    }
}
