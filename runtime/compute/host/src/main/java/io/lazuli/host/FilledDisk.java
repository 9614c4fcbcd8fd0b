package io.lazuli.host;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.CopyId;

/**
 * The files of an instance's role have filled the disk of a node, which has stopped the instance.
 *
 * @param atMillis when, epoch milliseconds by the node's clock
 */
public record FilledDisk(CopyId copy, NodeId node, long atMillis) {

    /** The last error of such an instance. */
    public static String reason(String node) {
        return "its files filled the disk of " + node + "; 'lazuli restart' starts it again";
    }
}
