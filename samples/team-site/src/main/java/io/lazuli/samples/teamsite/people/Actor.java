package io.lazuli.samples.teamsite.people;

/** Who has done something. The id is that of a person, or empty. */
public record Actor(String id, String name) {

    /** The changes of a container do not tell who has made them. */
    public static final Actor ELSEWHERE = new Actor("", "A synced device");

    private static final String RULE_ID = "rule";

    public static Actor rule(String name) {
        return new Actor(RULE_ID, "The rule “" + name + "”");
    }

    public boolean isRule() {
        return id.equals(RULE_ID);
    }
}
