package io.lazuli.sync;

import java.io.IOException;

/** The folder no longer has what a decision was based on. */
final class LocalChange extends IOException {

    LocalChange() {
        super("it keeps changing, or another spelling of its name is in the way");
    }
}
