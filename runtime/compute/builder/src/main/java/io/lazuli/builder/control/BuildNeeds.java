package io.lazuli.builder.control;

import io.lazuli.spec.instance.Tenancy;
import java.util.List;

/**
 * What a build asks of a node.
 *
 * @param languages the words of those whose versions the node shall tell
 */
record BuildNeeds(Tenancy tenancy, Method method, List<String> languages) {

    enum Method { NODE_TOOLCHAIN, TOOLCHAIN_IMAGE, DOCKERFILE }
}
