package io.lazuli.packing.recipe;

import java.util.List;
import java.util.Map;

/**
 * The decisions for one language. The resource {@code NAME.sh} acts on them, in the functions that {@code build.sh} calls.
 *
 * @param arguments the shell variables that the script reads
 * @param webLine of the Procfile that a source without roles gets; empty if there is none, or the script writes it
 * @param preferred as in {@link BuildPlan}, like the last two
 */
record Recipe(String name, String title, List<ToolchainNeed> needs, Map<String, String> arguments, Start start, String webLine,
        List<ToolchainNeed> preferred, List<String> warnings, List<GeneratedSecret> secrets) {

    /** How a source runs that has neither a Procfile nor roles in a service.conf. */
    enum Start { PROGRAM, SITE, UNKNOWN }

    Recipe(String name, String title, List<ToolchainNeed> needs, Map<String, String> arguments, Start start, String webLine) {
        this(name, title, needs, arguments, start, webLine, List.of(), List.of(), List.of());
    }
}
