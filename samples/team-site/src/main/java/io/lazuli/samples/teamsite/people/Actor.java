package io.lazuli.samples.teamsite.people;

/** Who has done something. The id is that of a person, or empty. */
public record Actor(String id, String name) {

    /** Stands for a writer of a container who is no known person, such as a program with a key. */
    public static final Actor ELSEWHERE = new Actor("", "A synced device");

    private static final String RULE_ID = "rule";

    public static Actor rule(String name) {
        return new Actor(RULE_ID, "The rule “" + name + "”");
    }

    public boolean isRule() {
        return id.equals(RULE_ID);
    }
}
