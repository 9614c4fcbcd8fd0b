package io.lazuli.packing.recipe;

import io.lazuli.packing.BuildOutput;
import java.util.List;

/**
 * How one source is built.
 *
 * @param recipe its name for people
 * @param needs all must be met, and the first decides the toolchain's image. A language may have several, and a plan none
 * @param script for {@code sh -c} in the source. It needs a {@code HOME} and a {@code TMPDIR} of its own outside the source,
 *     and {@link #CACHE_VARIABLE}
 */
public record BuildPlan(String recipe, List<ToolchainNeed> needs, String script, BuildOutput output) {

    /** Names a directory that lasts between the builds of one deployment. */
    public static final String CACHE_VARIABLE = "LAZULI_CACHE_DIR";

    public BuildPlan {
        needs = List.copyOf(needs);
    }
}
