package io.lazuli.kernel.config;

import java.util.Map;

/**
 * What a running node reports for its {@link Sizing}.
 *
 * @param machine is equal for the nodes on one running kernel; empty if it is not known
 * @param limited whether a container or a service manager gives the node less memory than the machine has
 * @param memoryBytes of the machine, or that limit; so are {@code cores}
 * @param settings of {@link SizedSetting}
 */
public record SizeFacts(
        String machine, boolean limited, long memoryBytes, int cores, Sizing.Heap heap, Map<String, Long> settings) {}
