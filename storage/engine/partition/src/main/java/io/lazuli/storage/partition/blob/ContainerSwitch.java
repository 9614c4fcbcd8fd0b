package io.lazuli.storage.partition.blob;

/** What can be switched on for a container. Each of its ranges stores these bits, and none is ever switched off. */
public enum ContainerSwitch {
    RECORDS_CHANGES(1),
    KEEPS_VERSIONS(1 << 1);

    private final int bit;

    ContainerSwitch(int bit) {
        this.bit = bit;
    }

    public int bit() {
        return bit;
    }

    public boolean isIn(int switches) {
        return (switches & bit) != 0;
    }
}
