package io.lazuli.fabric.api;

import io.lazuli.spec.role.SecretRef;
import java.util.Map;
import java.util.Optional;

/**
 * What a build gets from its deployment, which need not exist yet.
 *
 * @param project that has the name, or will get it
 * @param revision of the deployment at the build's start. The result is refused if other code has been chosen since
 * @param highestBuild the highest number that the deployment has taken; 0 if there is none
 * @param secrets by the names of their variables
 */
public record BuildInputs(
        Tenure tenure, String project, long revision, int highestBuild, Optional<String> command, Map<String, String> variables,
        Map<String, SecretRef> secrets) {

    /** Without the values. */
    @Override
    public String toString() {
        return "BuildInputs[" + project + " at " + revision + "]";
    }
}
