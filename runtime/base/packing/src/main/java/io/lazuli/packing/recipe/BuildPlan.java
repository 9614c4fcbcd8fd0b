package io.lazuli.packing.recipe;

import io.lazuli.packing.BuildOutput;
import java.util.List;
import java.util.stream.Stream;

/**
 * How one source is built.
 *
 * @param recipe its name for people
 * @param needs all must be met, and the first decides the toolchain's image. A language may have several, and a plan none
 * @param preferred further versions that the source asks for, in languages of the needs. A toolchain that has them goes first.
 *     Any other builds with a warning
 * @param script for {@code sh -c} in the source. It needs a {@code HOME} and a {@code TMPDIR} of its own outside the source,
 *     and {@link #CACHE_VARIABLE}
 * @param warnings sentences about what the build passes over. The script prints them too
 * @param secrets the deploy makes these once, and gives them to the roles
 */
public record BuildPlan(String recipe, List<ToolchainNeed> needs, List<ToolchainNeed> preferred, String script,
        BuildOutput output, List<String> warnings, List<GeneratedSecret> secrets) {

    /** Names a directory that lasts between the builds of one deployment. */
    public static final String CACHE_VARIABLE = "LAZULI_CACHE_DIR";
    /** The {@link #recipe} of a source with a build command. */
    static final String COMMAND = "build command";

    public BuildPlan {
        needs = List.copyOf(needs);
        preferred = List.copyOf(preferred);
        warnings = List.copyOf(warnings);
        secrets = List.copyOf(secrets);
    }

    /** The needs, and then what is preferred. No version may meet them all. */
    public List<ToolchainNeed> wishes() {
        return Stream.concat(needs.stream(), preferred.stream()).toList();
    }
}
