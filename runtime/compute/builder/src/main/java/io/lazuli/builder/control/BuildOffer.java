package io.lazuli.builder.control;

import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import java.util.Map;

/**
 * A node's answer to {@link BuildNeeds}.
 *
 * @param problem why it cannot take the build; empty if it can
 * @param losesOwners whether its containers have only one user, for lack of subordinate ids
 * @param versions by the words of the languages. One is left out if the node cannot tell now. A node that never takes such a
 *     build has no versions of any
 */
record BuildOffer(String node, String problem, boolean losesOwners, Map<String, List<String>> versions) implements WireMessage {}
