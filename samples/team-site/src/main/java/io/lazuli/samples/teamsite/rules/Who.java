package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.people.Person;
import java.util.Locale;
import java.util.Map;

/**
 * Whom an action asks or tells.
 *
 * @param id of the member or of the column, else empty
 */
public record Who(Kind kind, String id) {

    /** The author is the person whose change has started the run. */
    public enum Kind { MEMBER, COLUMN, AUTHOR }

    static final Who AUTHOR = new Who(Kind.AUTHOR, "");

    static Who of(Person member) {
        return new Who(Kind.MEMBER, member.id());
    }

    static Who of(Column column) {
        return new Who(Kind.COLUMN, Long.toString(column.id()));
    }

    /** The value of its option in a form. */
    public String option() {
        return kind.name().toLowerCase(Locale.ROOT) + (id.isEmpty() ? "" : ":" + id);
    }

    /** Empty if the cell is, or if the change has no author. */
    String personId(Map<Long, String> cells, String authorId) {
        return switch (kind) {
            case MEMBER -> id;
            case COLUMN -> cells.getOrDefault(Long.valueOf(id), "");
            case AUTHOR -> authorId;
        };
    }
}
