package io.lazuli.fabric.api;

/** What the deployments of a project may have together. A limit of 0 is none. */
public record Quotas(int maxInstances, long maxMemoryMib, long maxVolumesMib) {

    public static final Quotas NONE = new Quotas(0, 0);

    public Quotas(int maxInstances, long maxMemoryMib) {
        this(maxInstances, maxMemoryMib, 0);
    }
}
