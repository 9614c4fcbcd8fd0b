package io.lazuli.samples.teamsite.people;

import io.lazuli.samples.teamsite.base.Typed;
import java.util.List;
import java.util.stream.Stream;

/**
 * A user of the cloud.
 *
 * @param id never changes, and is never used again
 * @param login such as {@code ada}, or {@code corp:SUBJECT} for a user of an outside provider
 * @param mail may be empty
 */
public record Person(String id, String login, String name, String mail, List<String> groups) {

    /** The keys under which a site can have this person as a member. */
    public String[] memberKeys() {
        return Stream.concat(Stream.of("user:" + id), groups.stream().map(group -> "group:" + group)).toArray(String[]::new);
    }

    /** Names the person in a form, where two may have one name. */
    public String typed() {
        return name.equals(login) ? login : name + " (" + login + ")";
    }

    /** Whether the text has the login, the mail address, or the name with its accents. Letter case does not count. */
    public boolean isExactly(String text) {
        return login.equalsIgnoreCase(People.loginIn(text)) || mail.equalsIgnoreCase(text)
                || Typed.oneLine(name).equalsIgnoreCase(text);
    }

    public Actor actor() {
        return new Actor(id, name);
    }
}
