package io.lazuli.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The pods of a cloud's StatefulSets at one moment.
 *
 * @param all in the order of a rollout: those that are not ready come first
 * @param wanted the names of the pods that the sets should have
 * @param observed whether Kubernetes has seen the last change of each set, so that its newest revision is known
 */
record Pods(List<Pod> all, Set<String> wanted, boolean observed) {

    /**
     * @param name also that of its node
     * @param outdated whether its set has a newer template
     */
    record Pod(String name, String machine, boolean ready, boolean outdated) {}

    /** @param list the StatefulSets and pods, as {@code kubectl get} prints them */
    static Pods of(JsonNode list) {
        Map<String, String> revisions = new HashMap<>();
        Set<String> wanted = new TreeSet<>();
        boolean observed = true;
        for (JsonNode set : items(list, "StatefulSet")) {
            String name = set.at("/metadata/name").asText();
            revisions.put(name, set.at("/status/updateRevision").asText());
            observed &= set.at("/status/observedGeneration").asLong() >= set.at("/metadata/generation").asLong();
            for (int ordinal = 0; ordinal < set.at("/spec/replicas").asInt(); ordinal++) {
                wanted.add(name + "-" + ordinal);
            }
        }
        List<Pod> all = new ArrayList<>();
        for (JsonNode pod : items(list, "Pod")) {
            String revision = revisions.get(pod.at("/metadata/ownerReferences/0/name").asText());
            if (revision != null) {
                all.add(new Pod(
                        pod.at("/metadata/name").asText(), pod.at("/spec/nodeName").asText(),
                        isReady(pod), !revision.equals(pod.at("/metadata/labels/controller-revision-hash").asText())));
            }
        }
        // In descending order a set for roles is renewed before the set for storage, whose name is shorter.
        all.sort(Comparator.comparing(Pod::ready).thenComparing(Pod::name, Comparator.reverseOrder()));
        return new Pods(List.copyOf(all), wanted, observed);
    }

    private static List<JsonNode> items(JsonNode list, String kind) {
        return list.path("items").valueStream().filter(item -> item.path("kind").asText().equals(kind)).toList();
    }

    /** A pod that is being deleted keeps its condition for some seconds. */
    private static boolean isReady(JsonNode pod) {
        return !pod.path("metadata").hasNonNull("deletionTimestamp") && pod.at("/status/conditions").valueStream()
                .anyMatch(each -> each.path("type").asText().equals("Ready") && each.path("status").asText().equals("True"));
    }

    boolean isReady(String name) {
        return all.stream().anyMatch(pod -> pod.name().equals(name) && pod.ready());
    }
}
