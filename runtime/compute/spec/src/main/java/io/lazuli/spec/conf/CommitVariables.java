package io.lazuli.spec.conf;

import java.util.Map;

/** The variables that tell a build and its roles their commit. */
public final class CommitVariables {

    /** The commit as the history shows it, with {@code -dirty} if the source had changes. */
    public static final String COMMIT = "LAZULI_COMMIT";
    /** The name that Heroku gives it. Tools expect a plain id there. */
    public static final String SOURCE_VERSION = "SOURCE_VERSION";

    private CommitVariables() {}

    /** There are none for an empty commit. */
    public static Map<String, String> of(String commit) {
        return commit.isEmpty() ? Map.of() : Map.of(COMMIT, commit, SOURCE_VERSION, commit.replaceFirst("-dirty$", ""));
    }
}
