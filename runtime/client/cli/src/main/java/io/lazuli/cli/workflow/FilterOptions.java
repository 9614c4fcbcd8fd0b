package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.TimeText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The options that choose workflows. A workflow must meet all of them. */
final class FilterOptions {

    @Option(names = "--status", paramLabel = "STATUS", split = ",",
            description = "Only these: pending, running, suspended, held, completed, failed, canceled, terminated.")
    private List<String> statuses = List.of();

    @Option(names = "--name", paramLabel = "NAME", description = "Only workflows of this name.")
    private String name;

    @Option(names = "--tag", paramLabel = "KEY=VALUE", description = "Only workflows with this tag; may be repeated.")
    private List<String> tags = List.of();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only ids that begin so. They are listed in their order.")
    private String prefix;

    @Option(names = "--since", paramLabel = "TIME", description = "Only those created since then: '2030-01-31 14:00', or 2h ago.")
    private String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Only those created until then.")
    private String until;

    WorkflowApi.Filter filter() {
        return new WorkflowApi.Filter(statuses, name, prefix,
                millis(since, text -> TimeText.earliestOf("--since", text, ZoneId.systemDefault())),
                millis(until, text -> TimeText.latestOf("--until", text, ZoneId.systemDefault())), tags);
    }

    private static Long millis(String text, Function<String, Instant> asTime) {
        return text == null ? null
                : Math.max(0,
                        DurationText.parse(text).map(Instant.now()::minus).orElseGet(() -> asTime.apply(text)).toEpochMilli());
    }
}
