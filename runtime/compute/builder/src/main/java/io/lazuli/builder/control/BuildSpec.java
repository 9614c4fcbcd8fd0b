package io.lazuli.builder.control;

import io.lazuli.api.Omittable;
import io.lazuli.builder.toolchain.ToolchainChoice;
import io.lazuli.kernel.FormatLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a node needs beside the source. It is stored until the build ends, with the names of its components.
 *
 * @param command empty if none was given or is remembered
 * @param secrets only the node that builds reads their values
 * @param operatesProject whether the starter operates the whole project, or only the deployment
 * @param toolchain null until the source has come, for Dockerfiles, and below {@link FormatLevel#RECIPES}
 */
record BuildSpec(String command, List<Target> targets, Map<String, String> settings, Map<String, Secret> secrets,
        boolean noCache, String registrySecret, boolean operatesProject, @Omittable ToolchainChoice toolchain) {

    record Target(String name, String context, String file, String stage, Map<String, String> args) {}

    record Secret(String name, int version) {}

    BuildSpec(String command, List<Target> targets, Map<String, String> settings, Map<String, Secret> secrets, boolean noCache,
            String registrySecret, boolean operatesProject) {
        this(command, targets, settings, secrets, noCache, registrySecret, operatesProject, null);
    }

    BuildSpec with(ToolchainChoice choice) {
        return new BuildSpec(command, targets, settings, secrets, noCache, registrySecret, operatesProject, choice);
    }

    Optional<String> givenCommand() {
        return Optional.of(command).filter(text -> !text.isEmpty());
    }

    /** The settings may be confidential. */
    @Override
    public String toString() {
        return targets.size() + " targets and " + settings.size() + " settings";
    }
}
