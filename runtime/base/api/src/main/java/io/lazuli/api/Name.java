package io.lazuli.api;

import io.lazuli.api.volume.VolumeApi;

/** The kinds of names in requests, with their rules. */
public enum Name {
    DEPLOYMENT("a deployment", Name.LABEL, Name.LABEL_RULE),
    PROJECT("a project", Name.LABEL, Name.LABEL_RULE),
    ROLE("a role", Name.LABEL, Name.LABEL_RULE),
    JOB("a job", Name.LABEL, Name.LABEL_RULE),
    /** The role in the address of a volume. */
    VOLUME_ROLE("a role", VolumeApi.SHARED_ROLE + "|" + Name.LABEL, Name.LABEL_RULE),
    VOLUME("a volume", Name.LABEL, Name.LABEL_RULE),
    REQUEST("a request", "[A-Za-z0-9_-]{1,64}", "1 to 64 characters: letters, digits, _ and -"),
    ACCOUNT("an account", "[a-z0-9]{3,24}", "3 to 24 characters: a-z and 0-9"),
    DATABASE("a database", "[a-z][a-z0-9_-]{0,39}", "1 to 40 characters: a-z, 0-9, _ and -, with a letter at its start"),
    LOGIN("a login", "[a-z][a-z0-9_-]{0,19}", "1 to 20 characters: a-z, 0-9, _ and -, with a letter at its start"),
    EXTENSION("an extension", "(?=.{1,63}$)[a-z0-9_]+(-[a-z0-9_]+)*", "1 to 63 characters: a-z, 0-9, _ and single hyphens"),
    REPORT("a report or a page", "[a-z0-9][a-z0-9_-]{0,62}",
            "1 to 63 characters: a-z, 0-9, _ and -, with a letter or a digit at its start"),
    QUEUE("a queue", "(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*",
            "3 to 63 characters: a-z, 0-9 and single hyphens, none at its start or end");

    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final String LABEL_RULE = "1 to 63 characters: a-z, 0-9 and hyphens, none at its start or end";

    private final String what;
    private final String pattern;
    private final String rule;

    Name(String what, String pattern, String rule) {
        this.what = what;
        this.pattern = pattern;
        this.rule = rule;
    }

    /** A regular expression for the whole name. */
    public String pattern() {
        return pattern;
    }

    /**
     * Returns the name.
     *
     * @throws ApiException 400 if it breaks the rule
     */
    public String checked(String name) {
        if (name == null || !name.matches(pattern)) {
            throw new ApiException(400, "InvalidName", "the name of " + what + " must have " + rule);
        }
        return name;
    }
}
