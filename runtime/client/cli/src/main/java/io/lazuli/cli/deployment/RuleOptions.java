package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ScalingApi.RuleKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Option;

/** The options that set keys of a scale rule. They stay text, because the cloud reads them as it reads {@code service.conf}. */
final class RuleOptions {
    @Option(names = "--min", paramLabel = "N", description = "The fewest instances; with 0, work wakes the role.")
    private String min;

    @Option(names = "--max", paramLabel = "N", description = "The most instances.")
    private String max;

    @Option(names = "--messages-per-instance", paramLabel = "N", description = "One instance for so many messages in the queue.")
    private String messages;

    @Option(names = "--queue", paramLabel = "QUEUE", description = "The queue whose messages count (default: the role's own).")
    private String queue;

    @Option(names = "--requests-per-instance", paramLabel = "N", description = "One instance for so many requests under way.")
    private String requests;

    @Option(names = "--work-per-instance", paramLabel = "N",
            description = "One instance for so many open episodes and steps of workflows.")
    private String work;

    @Option(names = "--cpu-percent", paramLabel = "N",
            description = "How much of its resources.cpu, or else of one core, an instance should use.")
    private String cpuPercent;

    @Option(names = "--timetable", paramLabel = "ENTRY",
            description = "The fewest instances at certain times, such as 'Mon-Fri 08:00-18:00 = 5'; may be repeated.")
    private List<String> timetable = List.of();

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "Of the timetable, such as Europe/Berlin (default: UTC).")
    private String timeZone;

    @Option(names = "--shrink-after", paramLabel = "TIME",
            description = "How long fewer instances must have been enough before the count falls (default: 5m).")
    private String shrinkAfter;

    /** Those that were given. */
    RuleKeys keys() {
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put("min", min);
        keys.put("max", max);
        keys.put("messages-per-instance", messages);
        keys.put("queue", queue);
        keys.put("requests-per-instance", requests);
        keys.put("work-per-instance", work);
        keys.put("cpu-percent", cpuPercent);
        keys.put("timetable", timetable.isEmpty() ? null : String.join("; ", timetable));
        keys.put("time-zone", timeZone);
        keys.put("shrink-after", shrinkAfter);
        keys.values().removeIf(Objects::isNull);
        return new RuleKeys(keys);
    }
}
