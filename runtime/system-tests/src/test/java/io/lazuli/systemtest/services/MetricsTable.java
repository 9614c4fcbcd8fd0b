package io.lazuli.systemtest.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The table of metrics in the manual, and its comparison with a scrape, the product's source and the shipped queries. */
final class MetricsTable {

    private static final Path ROOT = Path.of("../..");
    private static final String PAGE = "runtime/docs/reference/metrics.md";
    private static final List<String> QUERY_FILES = List.of("conf/monitoring/alerts.yml", "conf/monitoring/dashboard.json");
    private static final String COUNTER = "counter";
    private static final String HISTOGRAM = "histogram";

    private static final Pattern METRIC_NAME = Pattern.compile("\\blazuli_\\w+");
    private static final Pattern HISTOGRAM_PART = Pattern.compile("_(bucket|count|sum|max)$");
    /** Micrometer's own metrics, which the page names by their prefixes, and that of the {@link ToyService}. */
    private static final Pattern WITHOUT_ROW = Pattern.compile("(jvm|process|system)_\\w+|lazuli_mottos");
    private static final Pattern SERIES = Pattern.compile("(\\w+)(\\{.*})? \\S+");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");
    private static final Pattern METRICS_CODE = Pattern.compile("\\bsamples\\b|io\\.micrometer");
    /** A name in the source, and the method of {@code Samples} that takes it, unless it is passed on in another way. */
    private static final Pattern NAME_IN_SOURCE = Pattern.compile("(?:\\.(gauge|flag|counter)\\(\\s*)?\"(lazuli\\.[a-z.]+)\"");

    private record Row(String type, Set<String> labels) {}

    private final Map<String, Row> rows = new TreeMap<>();

    MetricsTable() {
        read(ROOT.resolve(PAGE)).lines().filter(line -> line.startsWith("| `lazuli_")).forEach(line -> {
            String[] cells = line.split("\\|");
            Row row = new Row(cells[2].strip(), new TreeSet<>(matches(Pattern.compile("\\w+"), cells[3], 0)));
            matches(METRIC_NAME, cells[1], 0).forEach(name -> assertNull(rows.put(name, row), name + " has two rows"));
        });
    }

    /** Each series of the scrape must have a row with its type and exactly its labels. */
    void requireRowsFor(String scrape) {
        Map<String, String> types = new HashMap<>();
        scrape.lines().filter(line -> line.startsWith("# TYPE ")).map(line -> line.split(" "))
                .forEach(words -> types.put(words[2], words[3]));
        Set<String> faults = new TreeSet<>();
        List<Matcher> series = scrape.lines().map(SERIES::matcher).filter(Matcher::matches)
                .filter(one -> !WITHOUT_ROW.matcher(one.group(1)).matches()).toList();
        for (Matcher one : series) {
            String name = rowNameOf(one.group(1));
            Set<String> labels = new TreeSet<>(matches(LABEL, one.group(), 1));
            labels.remove("le");
            Row scraped = new Row(types.get(name), labels);
            if (!scraped.equals(rows.get(name))) {
                faults.add(name + " is " + scraped + " in the scrape, and " + rows.get(name) + " in the table");
            }
        }
        assertFalse(series.isEmpty(), scrape);
        assertEquals(Set.of(), faults, PAGE);
    }

    /** Many metrics appear only in rare states. So the source must name each row, and each sample there must have a row. */
    void requireSameMetricsAsSource() {
        Set<String> unnamed = new TreeSet<>(rows.keySet());
        List<String> faults = new ArrayList<>();
        metricsSources().stream().flatMap(source -> NAME_IN_SOURCE.matcher(source).results()).forEach(found -> {
            String stem = found.group(2).replace('.', '_');
            if (found.group(1) == null) {
                unnamed.removeIf(name -> name.equals(exportedName(stem, rows.get(name).type())));
                return;
            }
            String type = found.group(1).equals(COUNTER) ? COUNTER : "gauge";
            String name = exportedName(stem, type);
            unnamed.remove(name);
            if (!rows.containsKey(name) || !rows.get(name).type().equals(type)) {
                faults.add("the table lacks the " + type + " " + name);
            }
        });
        unnamed.forEach(name -> faults.add("the product lacks " + name));
        assertEquals(List.of(), faults, PAGE);
    }

    void requireRowsForAlertsAndDashboard() {
        for (String file : QUERY_FILES) {
            List<String> used = matches(METRIC_NAME, read(ROOT.resolve(file)), 0);
            assertFalse(used.isEmpty(), file);
            assertEquals(List.of(), used.stream().filter(name -> !rows.containsKey(rowNameOf(name))).distinct().toList(), file);
        }
    }

    /** The series of a histogram have its name with a suffix. */
    private String rowNameOf(String series) {
        String stem = HISTOGRAM_PART.matcher(series).replaceFirst("");
        return rows.containsKey(stem) && rows.get(stem).type().equals(HISTOGRAM) ? stem : series;
    }

    private static String exportedName(String stem, String type) {
        return switch (type) {
            case COUNTER -> stem + "_total";
            case HISTOGRAM -> stem + "_seconds";
            default -> stem;
        };
    }

    private static List<String> metricsSources() {
        return matches(Pattern.compile("<module>(.*?)</module>"), read(ROOT.resolve("pom.xml")), 1).stream()
                .map(module -> ROOT.resolve(module).resolve("src/main/java")).filter(Files::isDirectory)
                .flatMap(directory -> javaFiles(directory).stream()).map(MetricsTable::read)
                .filter(source -> source.contains("\"lazuli.") && METRICS_CODE.matcher(source).find()).toList();
    }

    private static List<String> matches(Pattern pattern, String text, int group) {
        return pattern.matcher(text).results().map(found -> found.group(group)).toList();
    }

    private static List<Path> javaFiles(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
