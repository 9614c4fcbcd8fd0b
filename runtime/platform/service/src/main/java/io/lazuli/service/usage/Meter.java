package io.lazuli.service.usage;

import java.util.Arrays;
import java.util.Optional;

/** What is counted. Each says what the resource and the variant of its {@link UsageKey} are. Ids are stored: never change one. */
public enum Meter {
    /** Resource: the role, or database for a copy of one. Variant: its memory in MiB, as digits. */
    INSTANCES("instances", "instance-seconds"),
    /** Resource: blob, queue, table, workflow, database or volume. Variant: hot, cool, cold or archive for blobs, else empty. */
    STORAGE("storage", "byte-seconds"),
    /**
     * Resource: blob, queue, table, workflow, gateway or ports. Variant: read, list, write, delete or other; empty for the last
     * two. Of ports it counts connections.
     */
    TRANSACTIONS("transactions", "requests"),
    /** Bytes from clients. Resource: blob, queue, table, gateway or ports. Variant: empty. */
    INGRESS("ingress", "bytes"),
    /** Bytes to clients. Resource: blob, queue, table, gateway or ports. Variant: empty. */
    EGRESS("egress", "bytes");

    private final String id;
    private final String unit;

    Meter(String id, String unit) {
        this.id = id;
        this.unit = unit;
    }

    public String id() {
        return id;
    }

    public String unit() {
        return unit;
    }

    public static Optional<Meter> ofId(String id) {
        return Arrays.stream(values()).filter(meter -> meter.id.equals(id)).findFirst();
    }
}
