package io.lazuli.cli.top;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The metrics of one node at one moment.
 *
 * @param series the values by name and labels
 * @param atNanos when they arrived, on a monotonic clock
 */
record Scrape(Map<String, Map<Map<String, String>, Double>> series, long atNanos) {

    private static final Pattern SAMPLE =
            Pattern.compile("([a-zA-Z_:][\\w:]*+)(?:\\{(.*)})? +(-?\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?)(?: .*)?");
    private static final Pattern LABEL = Pattern.compile("(\\w++)=\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** One series. */
    record Sample(Map<String, String> labels, double value) {

        String label(String name) {
            return labels.getOrDefault(name, "");
        }
    }

    /** Reads the text format of Prometheus. Buckets of histograms, and lines without a finite number, are left out. */
    static Scrape parse(String text, long atNanos) {
        Map<String, Map<Map<String, String>, Double>> series = new HashMap<>();
        text.lines().map(SAMPLE::matcher).filter(line -> line.matches() && !line.group(1).endsWith("_bucket")).forEach(line ->
                series.computeIfAbsent(line.group(1), name -> new HashMap<>())
                        .put(labels(line.group(2)), Double.valueOf(line.group(3))));
        return new Scrape(series, atNanos);
    }

    private static Map<String, String> labels(String text) {
        Map<String, String> labels = new HashMap<>();
        Matcher label = LABEL.matcher(text == null ? "" : text);
        while (label.find()) {
            labels.put(label.group(1), label.group(2));
        }
        return labels;
    }

    /** A label of {@code lazuli_node_info}: cloud or node. */
    Optional<String> identity(String label) {
        return samples("lazuli_node_info").stream().map(sample -> sample.label(label)).findFirst();
    }

    List<Sample> samples(String name) {
        List<Sample> samples = new ArrayList<>();
        series.getOrDefault(name, Map.of()).forEach((labels, value) -> samples.add(new Sample(labels, value)));
        return samples;
    }

    OptionalDouble value(String name) {
        return samples(name).stream().mapToDouble(Sample::value).findFirst();
    }

    /** What each series of a counter has gained in a second. One that fell has begun again at 0. */
    List<Sample> rates(String name, Scrape earlier) {
        Map<Map<String, String>, Double> before = earlier.series.getOrDefault(name, Map.of());
        double seconds = Math.max(1, atNanos - earlier.atNanos) / 1e9;
        return samples(name).stream().map(now -> {
            double gain = now.value() - before.getOrDefault(now.labels(), 0.0);
            return new Sample(now.labels(), (gain < 0 ? now.value() : gain) / seconds);
        }).toList();
    }
}
