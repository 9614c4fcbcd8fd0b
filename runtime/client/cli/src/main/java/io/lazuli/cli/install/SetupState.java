package io.lazuli.cli.install;

import java.util.List;

/**
 * How far the node of this machine has come. It exists from the moment at which all of the node's files are staged.
 *
 * @param origin the domain that {@code init} was given with a digest of its {@link EdgeOptions},
 *     or the pin of the token of {@code join}
 * @param endpoints of other nodes' management APIs
 */
record SetupState(Phase phase, boolean founder, String origin, NodeSpec node, List<String> endpoints) {

    enum Phase {
        /** The files may be in their places, and the node may have run. */
        STAGED,
        /** {@code init} or {@code join} has succeeded. */
        COMPLETE,
        /** The cloud needs nothing of this machine any more. */
        LEFT,
        /** The node's files are deleted. Those that they had replaced are being put back. */
        DELETED
    }

    SetupState in(Phase next) {
        return new SetupState(next, founder, origin, node, endpoints);
    }

    SetupState knowing(List<String> others) {
        return new SetupState(phase, founder, origin, node, others);
    }

    boolean hasLeft() {
        return phase == Phase.LEFT || phase == Phase.DELETED;
    }
}
