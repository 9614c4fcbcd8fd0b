package io.lazuli.backup;

import java.util.List;

/**
 * @param removed the ids of the generations that were removed
 * @param keptGenerations of all clouds and selections
 * @param deferred why unused data stay until a later removal; empty if nothing was put off
 */
public record PruneResult(List<String> removed, int keptGenerations, long freedBytes, String deferred) {}
