package io.lazuli.testing.process;

import io.lazuli.cli.local.PortPlan;
import java.util.List;
import java.util.Map;

/** Where the nodes of a test's cloud are reached. Nodes are counted from 1. */
public interface NodeNetwork extends AutoCloseable {

    String host(int node);

    /** By name, as {@code lazuli.ports} has them. */
    Map<String, Integer> ports(int node);

    /** What a command must begin with to run on the node's machine. */
    List<String> on(int node);

    @Override
    void close();

    /** All nodes on one machine, at free ports of the loopback address. */
    static NodeNetwork loopback(int nodes, int firstPortOffset) {
        PortClaim claim = PortClaim.of(nodes, firstPortOffset);
        return new NodeNetwork() {
            @Override
            public String host(int node) {
                return PortClaim.HOST;
            }

            @Override
            public Map<String, Integer> ports(int node) {
                return PortPlan.ports(node, claim.offset());
            }

            @Override
            public List<String> on(int node) {
                return List.of();
            }

            @Override
            public void close() {
                claim.close();
            }
        };
    }
}
