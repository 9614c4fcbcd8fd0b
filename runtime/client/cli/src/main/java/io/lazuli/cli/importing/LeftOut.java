package io.lazuli.cli.importing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The statements of a dump that were not applied, by topic. */
final class LeftOut {

    static final int MAX_NAMES = 20;

    private static final int MAX_EXAMPLES = 5;
    private static final int MAX_TOPICS = 50;

    private static final class Topic {
        private final List<String> examples = new ArrayList<>();
        private long more;
    }

    private final Map<String, Topic> topics = new LinkedHashMap<>();

    void add(String topic, DumpStatement statement) {
        if (topic.isEmpty() || topics.size() == MAX_TOPICS && !topics.containsKey(topic)) {
            return;
        }
        Topic known = topics.computeIfAbsent(topic, name -> new Topic());
        String example = statement.shown();
        if (known.examples.contains(example)) {
            return;
        }
        if (known.examples.size() < MAX_EXAMPLES) {
            known.examples.add(example);
        } else {
            known.more++;
        }
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        topics.forEach((name, topic) -> notes.add(
                listing("Left out: " + name, topic.examples, topic.examples.size() + topic.more)));
        return notes;
    }

    /** @param names the first of {@code count} */
    static String listing(String heading, List<String> names, long count) {
        List<String> shown = names.subList(0, Math.min(names.size(), MAX_NAMES));
        return heading + ":\n  " + String.join("\n  ", shown)
                + (count == shown.size() ? "" : "\n  and " + (count - shown.size()) + " more");
    }
}
