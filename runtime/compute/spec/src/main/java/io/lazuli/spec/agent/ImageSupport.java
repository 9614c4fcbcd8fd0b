package io.lazuli.spec.agent;

import io.lazuli.packing.image.Architectures;

/**
 * Whether a node can run images. They also need a network of their own. A node looks for problems before it answers
 * {@link NodeAgentProtocol.TryNetwork}, and before it starts an image.
 *
 * @param architecture of its processor, as OCI names it; empty if it is not known
 * @param problem why it cannot run any image; empty if it can, or has not tried yet
 * @param idsProblem why it has no subordinate ids, so that images cannot change their user; empty likewise
 */
public record ImageSupport(String architecture, String problem, String idsProblem) {

    public static final ImageSupport UNTRIED = new ImageSupport(Architectures.ofJvm(System.getProperty("os.arch")), "", "");

    private static final String TOO_OLD = "it runs a version of Lazuli without images";
    static final ImageSupport OF_EARLIER_VERSION = new ImageSupport("", TOO_OLD, TOO_OLD);

    public boolean hasSubordinateIds() {
        return idsProblem.isEmpty();
    }
}
