package io.lazuli.bench;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures pages of the team site with a tenth of its data and then with all, and prints a table. */
@Command(name = "site-benchmark", mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true,
        description = "Rows come by import into one list, and documents by the blob port into one folder. "
                + "Time runs from a request at the gateway to the end of its page.")
public final class SiteBenchmark implements Callable<Integer> {

    private static final int ROWS_OF_IMPORT = 10_000;

    @Option(names = "--distribution", required = true, description = "The distribution to measure.")
    private Path distribution;

    @Option(names = "--rows", defaultValue = "100000", description = "They have seven columns.")
    private int rows;

    @Option(names = "--documents", defaultValue = "20000", description = "They are texts of 500 words.")
    private int documents;

    @Option(names = "--warm-up-seconds", defaultValue = "70", description = "PostgreSQL looks at new rows within a minute.")
    private int warmUpSeconds;

    @Option(names = "--rounds", defaultValue = "40", description = "Each asks for every page once.")
    private int rounds;

    @Option(names = "--nodes", defaultValue = "1", description = "Of the cloud.")
    private int nodes;

    @Option(names = "--port-offset", defaultValue = "5000", description = "Of the cloud.")
    private int portOffset;

    @Option(names = "--data", defaultValue = "${sys:java.io.tmpdir}",
            description = "A directory on the disk to measure. The run needs about 3 GB there, and deletes them.")
    private Path data;

    private final SiteData made = new SiteData();
    private Path directory;
    private LaunchedCloud cloud;
    private SiteVisitor alice;
    private SiteLibrary library;
    private String list;

    public static void main(String[] args) {
        System.exit(new CommandLine(new SiteBenchmark()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rows < 1_000 || documents < 1_000 || rounds < 1) {
            System.err.println("it needs at least 1,000 rows, 1,000 documents and one round");
            return CommandLine.ExitCode.USAGE;
        }
        directory = Files.createTempDirectory(data.toAbsolutePath(), "site");
        cloud = new LaunchedCloud(distribution.toAbsolutePath(), directory.resolve("cloud"), nodes, portOffset);
        // Nodes outlive the process that started them, also after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp));
        cloud.up();
        SiteLibrary.deploy(cloud);
        try (SiteVisitor owner = new SiteVisitor(cloud, SiteLibrary.DEPLOYMENT)) {
            alice = owner;
            Map<String, String> pages = design();
            fill(0, rows / 10, 0, documents / 10);
            Map<String, double[]> tenth = measure(pages);
            fill(rows / 10, rows, documents / 10, documents);
            Map<String, double[]> all = measure(pages);
            System.out.printf(Locale.US, "| Page: median (95th percentile) | %,d rows, %,d documents | %,d and %,d | Ratio |%n"
                    + "|---|---|---|---|%n", rows / 10, documents / 10, rows, documents);
            pages.keySet().forEach(page -> System.out.printf(Locale.US, "| %s | %s | %s | %.1f |%n", page, shown(tenth.get(page)),
                    shown(all.get(page)), all.get(page)[rounds / 2] / tenth.get(page)[rounds / 2]));
        }
        return 0;
    }

    private String shown(double[] sortedMillis) {
        return String.format(Locale.US, "%.0f ms (%.0f)", sortedMillis[rounds / 2], sortedMillis[(rounds - 1) * 95 / 100]);
    }

    /** Makes the site and its lists. Returns the pages to measure. */
    private Map<String, String> design() throws IOException, InterruptedException {
        String site = alice.submit("/sites", "name=Sales");
        library = new SiteLibrary(cloud, site);
        String customers = alice.submit(site + "/lists", "name=Customers").replace("/design", "");
        alice.importCsv(customers, SiteData.customers());
        list = alice.submit(site + "/lists", "name=Orders").replace("/design", "");
        for (String column : List.of("Stage&type=CHOICE&choices=" + String.join("%0A", SiteData.STAGES),
                "Sum&type=MONEY&currency=EUR", "Due&type=DATE", "Owner&type=PERSON",
                "Customer&type=REFERENCE&target=" + customers.replaceFirst(".*/", ""), "Notes&type=LONG_TEXT")) {
            alice.submit(list + "/columns", "name=" + column);
        }
        List<String> ids = Pattern.compile("name=\"c(\\d+)\"").matcher(alice.read(list + "/add")).results()
                .map(field -> field.group(1)).toList();
        Map<String, String> pages = new LinkedHashMap<>();
        pages.put("view: newest first, with count and sum", list);
        pages.put("view: sorted by a text", list + "?sort=" + ids.getFirst());
        pages.put("view: sorted by the name of a reference", list + "?sort=" + ids.get(5));
        pages.put("view: two filters, sorted by money", list + "?column=" + ids.get(1) + "&operator=IS&value=Sent&column="
                + ids.get(3) + "&operator=AT_LEAST&value=2026-01-01&sort=" + ids.get(2) + "&descending=true");
        pages.put("view: a text contains", list + "?column=" + ids.get(6) + "&operator=CONTAINS&value=" + SiteData.RARE_WORD);
        pages.put("view: a board with five sums", list + "?board=" + ids.get(1));
        pages.put("search: a word in 1% of all", "/search?q=" + SiteData.RARE_WORD);
        pages.put("search: a word in all", "/search?q=" + URLEncoder.encode(SiteData.COMMON_WORD, StandardCharsets.UTF_8));
        pages.put("folder with all documents", site + "/documents?folder=Letters/");
        pages.put("the same, by date", site + "/documents?folder=Letters/&sort=DATE");
        return pages;
    }

    private void fill(int firstRow, int endRow, int firstDocument, int endDocument) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        for (int from = firstRow; from < endRow; from += ROWS_OF_IMPORT) {
            alice.importCsv(list, made.orders(from, Math.min(endRow, from + ROWS_OF_IMPORT)));
        }
        tell(endRow - firstRow, "rows are imported", Duration.ofNanos(System.nanoTime() - startNanos));
        tell(endDocument - firstDocument, "documents are uploaded, listed and searchable",
                library.addLetters(firstDocument, endDocument).found());
    }

    private static void tell(int count, String what, Duration time) {
        System.out.printf(Locale.US, "%,d %s after %d s%n", count, what, time.toSeconds());
    }

    /** The sorted milliseconds of each page. */
    private Map<String, double[]> measure(Map<String, String> pages) throws IOException, InterruptedException {
        long warmAtNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmUpSeconds);
        while (System.nanoTime() < warmAtNanos) {
            for (String path : pages.values()) {
                requireResults(path, alice.read(path));
            }
        }
        Map<String, double[]> millis = new HashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<String, String> page : pages.entrySet()) {
                long startNanos = System.nanoTime();
                String html = alice.read(page.getValue());
                millis.computeIfAbsent(page.getKey(), any -> new double[rounds])[round] = (System.nanoTime() - startNanos) / 1e6;
                requireResults(page.getValue(), html);
            }
        }
        millis.values().forEach(Arrays::sort);
        return millis;
    }

    private static void requireResults(String path, String html) throws IOException {
        if (!html.contains("Order w") && !html.contains("Letter-")) {
            throw new IOException(path + " shows neither a row nor a document");
        }
    }

    private void cleanUp() {
        try {
            cloud.end();
            DurableFiles.deleteTree(directory);
        } catch (IOException | InterruptedException e) {
            System.err.println("nodes may still run in " + directory + ": " + e);
        }
    }
}
