package io.lazuli.bench;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.storage.store.files.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The metrics and the sizes of the Raft logs of all nodes at one moment. */
record NodeCounters(List<OfNode> nodes) {

    /**
     * @param metrics by name, summed over all labels
     * @param logBytes the length of each write-ahead file of a Raft log
     */
    record OfNode(Map<String, Double> metrics, Map<Path, Long> logBytes) {}

    static NodeCounters read(LaunchedCloud cloud) throws IOException {
        AdminClient admin = cloud.adminClient();
        List<OfNode> nodes = new ArrayList<>();
        for (int node = 1; node <= cloud.nodes(); node++) {
            String endpoint = cloud.adminEndpoint(node);
            String text = admin.metrics(endpoint).join().orElseThrow(() -> new IOException(endpoint + " gave no metrics"));
            nodes.add(new OfNode(parse(text), logBytes(cloud.directoryOf("node-" + node))));
        }
        return new NodeCounters(nodes);
    }

    /** A node without the metric counts as 0, unless all nodes lack it. */
    PerNode growthSince(NodeCounters before, String metric) {
        double absent = nodes.stream().anyMatch(node -> node.metrics.containsKey(metric)) ? 0 : Double.NaN;
        return PerNode.of(nodes.size(), node ->
                nodes.get(node).metrics.getOrDefault(metric, absent) - before.nodes.get(node).metrics.getOrDefault(metric, 0.0));
    }

    /** A flush deletes a write-ahead file. The growth of that node's logs is then unknown. */
    PerNode logBytesSince(NodeCounters before) {
        return PerNode.of(nodes.size(), node -> {
            Map<Path, Long> earlier = before.nodes.get(node).logBytes;
            Map<Path, Long> later = nodes.get(node).logBytes;
            return later.keySet().containsAll(earlier.keySet())
                    ? later.keySet().stream().mapToDouble(file -> later.get(file) - earlier.getOrDefault(file, 0L)).sum()
                    : Double.NaN;
        });
    }

    private static Map<String, Double> parse(String text) {
        return text.lines().filter(line -> line.startsWith("lazuli_")).collect(Collectors.toMap(
                line -> line.split("[{ ]", 2)[0], line -> Double.valueOf(line.substring(line.lastIndexOf(' '))), Double::sum));
    }

    private static Map<Path, Long> logBytes(Path node) throws IOException {
        Map<Path, Long> lengths = new HashMap<>();
        for (Path replica : StoredFiles.list(node.resolve("store")).stream().filter(Files::isDirectory).toList()) {
            for (Path file : StoredFiles.list(replica.resolve("raft/log"))) {
                if (file.toString().endsWith(".log")) {
                    lengths.put(file, Files.size(file));
                }
            }
        }
        return lengths;
    }
}
