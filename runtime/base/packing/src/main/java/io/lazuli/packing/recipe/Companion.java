package io.lazuli.packing.recipe;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An official image that lends programs to a build in another image. The resource {@code companions.sh} has its functions.
 *
 * @param image its reference
 */
public record Companion(String name, String image) {

    /** Where the build's container must show the image's files. */
    public String directory() {
        return "/.lazuli/companions/" + name;
    }

    /** A script for {@code sh} that runs the given one with the programs of the companions on its {@code PATH}. */
    public static String before(List<Companion> companions, String script) throws IOException {
        return companions.isEmpty() ? script : ScriptText.resource("companions.sh") + companions.stream()
                .map(one -> one.call("prepare") + " || exit\n").collect(Collectors.joining()) + script;
    }

    /** The same for the script of a plan. It then copies the programs that the result needs into it. */
    public static String around(List<Companion> companions, BuildPlan plan) throws IOException {
        return before(companions, plan.script()) + companions.stream()
                .map(one -> "\nif has " + one.function("finish") + "; then " + one.call("finish") + "; fi")
                .collect(Collectors.joining());
    }

    private String call(String phase) {
        return function(phase) + " " + directory();
    }

    private String function(String phase) {
        return "companion_" + name + "_" + phase;
    }
}
