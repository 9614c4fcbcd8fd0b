package io.lazuli.cli.doctor;

import java.util.Locale;

/** What the doctor looks at. Scripts depend on the names. */
enum Check {
    NODES, START, COPIES, CLOCKS, DISK_SPEED, DISK_ROOM, PORTS, JDK, FILES, MEMORY, CONFIGURATION, VERSIONS, CERTIFICATES,
    WORKFLOWS, DATABASES, ACCESS, ISOLATION, IDENTITIES, WEBDAV, WARNINGS, WORK;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
