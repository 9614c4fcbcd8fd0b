package io.lazuli.backup.remote;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The calls of a backup or restore to a node. Each is {@code PUT /api/v1/transfer/NAME}, and can be repeated. */
public enum Operation {
    CHECKPOINT, ITEMS, ENTRIES, READ, RENEW, CLOSE, STATE, BEGIN, UPLOAD, WRITE, MISSING, FINISH, ABORT, END;

    public String pathName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Operation> ofPathName(String name) {
        return Stream.of(values()).filter(operation -> operation.pathName().equals(name)).findAny();
    }
}
