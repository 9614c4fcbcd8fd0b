package io.lazuli.host.room;

import io.lazuli.host.Resources;
import java.util.Locale;

/** The controllers of cgroups that a node uses. */
enum Controller {
    MEMORY, CPU;

    /** As the kernel writes it. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** In MiB or millicores; 0 if there is none. */
    int limitIn(Resources resources) {
        return this == MEMORY ? resources.memoryMib() : resources.cpuMillicores();
    }
}
