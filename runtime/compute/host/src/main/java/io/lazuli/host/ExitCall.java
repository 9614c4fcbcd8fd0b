package io.lazuli.host;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;

/**
 * An instance's code has called {@code System.exit} in the process of its node, which ends with it.
 *
 * @param generation of the instance whose code it was
 * @param atMillis when, epoch milliseconds by the node's clock; with the node it names the call
 */
public record ExitCall(InstanceKey key, long generation, NodeId node, long atMillis) {}
