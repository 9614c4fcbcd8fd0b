package io.lazuli.cli.top;

import io.lazuli.api.Omittable;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.top.Scrape.Sample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What happened in a cloud between two readings. Lists have the busiest first. Its names are those of {@code top --json}. */
record Frame(
        String cloud, boolean ready, List<Node> nodes, List<Service> services, List<Account> accounts, List<Queue> queues,
        List<Role> roles, List<String> warnings) {

    private static final String STORAGE = "lazuli_storage_request_duration_seconds";
    private static final String WEB = "lazuli_gateway_request_duration_seconds";
    private static final String QUEUE_MESSAGES = "lazuli_queue_messages";

    /** A figure is null if the node did not give it. */
    record Node(
            String id, String state, Double cpuPercent, Long heapBytes, Long diskFreeBytes, Double storagePerSecond,
            Double webPerSecond) {}

    /** Errors are answers with a status from 500 on. */
    record Requests(double perSecond, double errorsPerSecond, double meanMillis) {}

    record Service(String name, Requests requests) {}

    record Account(String name, double requestsPerSecond, long receivedBytesPerSecond, long sentBytesPerSecond) {}

    /** The name is {@code ACCOUNT/QUEUE}. */
    record Queue(String name, long messages, double growthPerSecond, long oldestSeconds) {}

    /** The name is {@code DEPLOYMENT/ROLE}. */
    record Role(
            String name, String kind, int ready, int instances, Requests requests, @Omittable Double cpuPercent,
            @Omittable Long residentBytes) {}

    static Frame between(Reading before, Reading now) {
        Interval interval = new Interval(before.scrapes(), now.scrapes());
        List<Node> nodes = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (StatusApi.Node node : now.status().nodes()) {
            String id = node.id();
            nodes.add(node(id, node.state(), before.scrapes().get(id), now.scrapes().get(id)));
            warnings.addAll(node.warnings());
            if (nodes.getLast().state().equals("up") && !now.scrapes().containsKey(id)) {
                warnings.add(id + " gives no metrics at a management API that can be reached from here; its figures are missing");
            }
        }
        warnings.addAll(now.status().problems());
        List<Service> services = new ArrayList<>();
        interval.requests(STORAGE, sample -> sample.label("service"))
                .forEach((name, all) -> services.add(new Service(name, all)));
        services.sort(Comparator.<Service>comparingDouble(service -> -service.requests().perSecond())
                .thenComparing(Service::name));
        return new Frame(now.status().cloud(), now.status().ready(), nodes, services,
                accounts(interval), queues(before, now), roles(now.deployments(), interval), warnings);
    }

    private static Node node(String id, String state, Scrape before, Scrape now) {
        // The metrics of a project have no figures of the node.
        if (now == null || (now.identity("node").isEmpty() && now.samples(STORAGE + "_count").isEmpty())) {
            return new Node(id, state, null, null, null, null, null);
        }
        List<Sample> heap =
                now.samples("jvm_memory_used_bytes").stream().filter(pool -> pool.label("area").equals("heap")).toList();
        Long diskFreeBytes = now.value("lazuli_disk_free_bytes").stream().mapToObj(Math::round).findFirst().orElse(null);
        if (before == null) {
            return new Node(id, state, null, Math.round(sum(heap)), diskFreeBytes, null, null);
        }
        return new Node(id, state, sum(now.rates("process_cpu_time_ns_total", before)) / 1e9 * 100, Math.round(sum(heap)),
                diskFreeBytes, sum(now.rates(STORAGE + "_count", before)), sum(now.rates(WEB + "_count", before)));
    }

    private static List<Account> accounts(Interval interval) {
        Function<Sample, String> account = sample -> sample.label("account");
        Map<String, Double> received = sums(interval.rates("lazuli_account_received_bytes_total"), account);
        Map<String, Double> sent = sums(interval.rates("lazuli_account_sent_bytes_total"), account);
        return sums(interval.rates("lazuli_account_requests_total"), account).entrySet().stream()
                .filter(entry -> entry.getValue() > 0)
                .map(entry -> new Account(entry.getKey(), entry.getValue(),
                        Math.round(received.getOrDefault(entry.getKey(), 0.0)),
                        Math.round(sent.getOrDefault(entry.getKey(), 0.0))))
                .sorted(Comparator.<Account>comparingDouble(one -> -one.requestsPerSecond()).thenComparing(Account::name))
                .toList();
    }

    /** One node reports all queues. While that duty moves, two may do so. */
    private static List<Queue> queues(Reading before, Reading now) {
        Function<Sample, String> name = sample -> sample.label("account") + "/" + sample.label("queue");
        Map<String, Queue> queues = new HashMap<>();
        now.scrapes().forEach((node, scrape) -> {
            Scrape earlier = before.scrapes().getOrDefault(node, scrape);
            double seconds = Math.max(1, scrape.atNanos() - earlier.atNanos()) / 1e9;
            Map<String, Double> were = sums(earlier.samples(QUEUE_MESSAGES), name);
            Map<String, Double> ages = sums(scrape.samples("lazuli_queue_oldest_message_age_seconds"), name);
            sums(scrape.samples(QUEUE_MESSAGES), name).forEach((queue, messages) -> queues.put(queue, new Queue(
                    queue, Math.round(messages), (messages - were.getOrDefault(queue, messages)) / seconds,
                    Math.round(ages.getOrDefault(queue, 0.0)))));
        });
        return queues.values().stream()
                .sorted(Comparator.<Queue>comparingLong(queue -> -queue.messages()).thenComparing(Queue::name)).toList();
    }

    private static List<Role> roles(List<Deployment> deployments, Interval interval) {
        Function<Sample, String> byRole = sample -> sample.label("deployment") + "/" + sample.label("role");
        Map<String, Requests> requests = interval.requests(WEB, byRole);
        Map<String, Double> cores = sums(interval.levels("lazuli_instance_cpu_cores"), byRole);
        Map<String, Double> resident = sums(interval.levels("lazuli_instance_resident_bytes"), byRole);
        List<Role> roles = new ArrayList<>();
        for (Deployment deployment : deployments) {
            for (Deployment.Role role : deployment.roles()) {
                String name = deployment.name() + "/" + role.name();
                roles.add(new Role(name, role.kind(), role.ready(), role.instances(),
                        requests.getOrDefault(name, new Requests(0, 0, 0)),
                        cores.containsKey(name) ? cores.get(name) * 100 : null,
                        resident.containsKey(name) ? Math.round(resident.get(name)) : null));
            }
        }
        roles.sort(Comparator.<Role>comparingDouble(role -> -role.requests().perSecond())
                .thenComparingInt(role -> role.ready() - role.instances()).thenComparing(Role::name));
        return roles;
    }

    private static double sum(List<Sample> samples) {
        return samples.stream().mapToDouble(Sample::value).sum();
    }

    private static Map<String, Double> sums(List<Sample> samples, Function<Sample, String> key) {
        return samples.stream().collect(Collectors.groupingBy(key, Collectors.summingDouble(Sample::value)));
    }

    /** Rates of the nodes that answered both times. */
    private record Interval(Map<String, Scrape> before, Map<String, Scrape> now) {

        List<Sample> levels(String gauge) {
            return now.values().stream().flatMap(scrape -> scrape.samples(gauge).stream()).toList();
        }

        List<Sample> rates(String counter) {
            return new TreeSet<>(now.keySet()).stream().filter(before::containsKey)
                    .flatMap(node -> now.get(node).rates(counter, before.get(node)).stream()).toList();
        }

        Map<String, Requests> requests(String histogram, Function<Sample, String> key) {
            List<Sample> counts = rates(histogram + "_count");
            Map<String, Double> errors =
                    sums(counts.stream().filter(count -> count.label("status").startsWith("5")).toList(), key);
            Map<String, Double> seconds = sums(rates(histogram + "_sum"), key);
            Map<String, Requests> requests = new HashMap<>();
            sums(counts, key).forEach((name, count) -> requests.put(name, new Requests(
                    count, errors.getOrDefault(name, 0.0), count == 0 ? 0 : seconds.getOrDefault(name, 0.0) / count * 1_000)));
            return requests;
        }
    }
}
