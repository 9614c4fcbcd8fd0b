package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.items.ItemEvents;
import io.lazuli.samples.teamsite.lists.Filter;
import io.lazuli.samples.teamsite.lists.Operator;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Which changes start a rule.
 *
 * @param watchedColumnId each change of this column starts the rule while the conditions hold; 0 for none
 */
public record Trigger(On on, List<Condition> conditions, long watchedColumnId, Documents documents) {

    public enum On {
        ADDED("added"),
        CHANGED("changed"),
        EITHER("added or changed");

        private final String label;

        On(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        private boolean includes(ItemEvents.Kind kind) {
            return switch (kind) {
                case ADDED -> this != CHANGED;
                case CHANGED -> this != ADDED;
                case MOVED -> true;
            };
        }
    }

    /** @param value in its stored form */
    public record Condition(long columnId, Operator operator, String value) {}

    /**
     * The conditions on a document. An empty one always holds. Letter case and accents do not count.
     *
     * @param folder with a slash at its end; it includes the folders below it
     */
    public record Documents(String namePart, String folder, List<String> extensions) {

        static final Documents ALL = new Documents("", "", List.of());

        private boolean include(String path) {
            String name = Words.fold(path.substring(path.lastIndexOf('/') + 1));
            return name.contains(Words.fold(namePart)) && Words.fold(path).startsWith(Words.fold(folder))
                    && (extensions.isEmpty() || extensions.stream().anyMatch(one -> name.endsWith("." + Words.fold(one))));
        }
    }

    /** A move counts only if it makes the conditions true. @param path as the event has left it */
    boolean firesForDocument(ItemEvents.Event event, String path) {
        return on.includes(event.kind()) && documents.include(path)
                && event.formerPath().filter(documents::include).isEmpty();
    }

    /** A condition on a column that was removed never holds. */
    boolean firesForRow(TeamList list, ItemEvents.Event event) {
        if (!on.includes(event.kind()) || !holds(list, event.after())) {
            return false;
        }
        return event.kind() == ItemEvents.Kind.ADDED || !holds(list, event.before())
                || (watchedColumnId == 0 ? conditions.isEmpty()
                        : !Objects.equals(event.before().get(watchedColumnId), event.after().get(watchedColumnId)));
    }

    private boolean holds(TeamList list, Map<Long, String> cells) {
        return conditions.stream().allMatch(condition -> list.column(condition.columnId())
                .filter(column -> new Filter(column, condition.operator(), condition.value()).matches(cells)).isPresent());
    }
}
