package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.Labels;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The JSON of a webhook.
 *
 * @param approval how the run's last approval has ended, or {@code none}
 * @param path of the item's page
 * @param place the name of the list, or the folder
 * @param values each cell that is not empty, by the name of its column
 */
record Payload(String site, String rule, String event, String by, String at, String approval, String kind, long id, String title,
        String place, String path, Map<String, Value> values) {

    /** A cell as it is stored, and as pages show it. */
    record Value(String value, String text) {}

    static Payload of(Run run, Subject subject, Map<String, Value> values) {
        Content content = run.content();
        return new Payload(subject.site().slug(), run.design().name(), word(run.event()), run.author().name(),
                run.startedAt().toInstant().toString(), word(run.verdict()), word(subject.item().kind()), run.itemId(),
                subject.list().map(list -> content.cells().get(list.title().id())).orElse(content.title()), content.place(),
                subject.url(), values);
    }

    static Map<String, Value> values(TeamList list, Map<Long, String> cells, Labels labels) {
        Map<String, Value> values = new LinkedHashMap<>();
        for (Column column : list.columns()) {
            String value = cells.getOrDefault(column.id(), "");
            if (!value.isEmpty()) {
                values.put(column.name(), new Value(value, labels.text(column, value)));
            }
        }
        return values;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
