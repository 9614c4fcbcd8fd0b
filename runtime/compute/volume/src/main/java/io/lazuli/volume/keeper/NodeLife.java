package io.lazuli.volume.keeper;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * What keepers must know of their node to protect volumes.
 *
 * @param process random, and another one after each start of the node's process
 * @param outlivesOneNode whether the store keeps its majority when any one node is lost. It does not block
 * @param stopsByPlan is set while the node ends or is suspended on a person's order
 */
record NodeLife(String process, BooleanSupplier outlivesOneNode, AtomicBoolean stopsByPlan) {}
