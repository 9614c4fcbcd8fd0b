package io.lazuli.spec.agent;

/**
 * What a node offers to roles: what its machine or container has, less what the node and its storage need.
 *
 * @param memoryMib 0 on a node that has nothing to spare; -1 if it is not known
 * @param cpuMillicores thousandths of a core; -1 if it is not known
 */
public record NodeCapacity(int memoryMib, int cpuMillicores) {

    /** Of a node of an earlier version, which also enforces no limits. */
    public static final NodeCapacity UNKNOWN = new NodeCapacity(-1, -1);

    public boolean isKnown() {
        return memoryMib >= 0 && cpuMillicores >= 0;
    }
}
