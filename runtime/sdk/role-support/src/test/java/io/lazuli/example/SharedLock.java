package io.lazuli.example;

import java.util.function.Supplier;

/** Stands for the code of a role, which a stack trace tells from that of the platform by its package. */
public final class SharedLock {

    public synchronized String during(Supplier<String> code) {
        return code.get();
    }
}
