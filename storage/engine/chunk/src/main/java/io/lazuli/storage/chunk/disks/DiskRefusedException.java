package io.lazuli.storage.chunk.disks;

import java.io.IOException;

/** The node must not use what is at a disk's path. The message is a phrase for the operator, with the remedy. */
final class DiskRefusedException extends IOException {

    DiskRefusedException(String problem) {
        super(problem);
    }
}
