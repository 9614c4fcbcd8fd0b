package io.lazuli.host.room;

import io.lazuli.spec.role.Resources;
import java.util.Locale;

/** The controllers of cgroups that a node uses. */
enum Controller {
    MEMORY, CPU, PIDS;

    /** As the kernel writes it. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** In MiB or millicores; 0 if there is none. The limit of processes is the node's, not a role's. */
    int limitIn(Resources resources) {
        return switch (this) {
            case MEMORY -> resources.memoryMib();
            case CPU -> resources.cpuMillicores();
            case PIDS -> 0;
        };
    }
}
