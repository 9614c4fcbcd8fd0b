package io.lazuli.packing.recipe;

import java.util.List;
import java.util.Map;

/**
 * The decisions for one language. The resource {@code NAME.sh} acts on them, in the functions {@code NAME_prepare},
 * {@code NAME_build} and {@code NAME_finish}. A build command replaces only the second.
 *
 * @param arguments the shell variables that the script reads
 * @param webLine of the Procfile that a source without roles gets; empty if there is none, or the script writes it
 */
record Recipe(
        String name, String title, List<ToolchainNeed> needs, Map<String, String> arguments, Start start, String webLine) {

    /** How a source runs that has neither a Procfile nor roles in a service.conf. */
    enum Start { PROGRAM, SITE, UNKNOWN }
}
