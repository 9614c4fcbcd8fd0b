package io.lazuli.gateway;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The newest requests of each deployment. All deployments get the same share of the total. Thread-safe. */
final class RequestLog {

    static final int MAX_PATH_CHARS = 200;
    private static final String SHORTENED = "...";

    private final Map<String, Ring> rings = new ConcurrentHashMap<>();
    private final int entriesPerDeployment;
    private final int entries;

    RequestLog(int entriesPerDeployment, int entries) {
        this.entriesPerDeployment = entriesPerDeployment;
        this.entries = entries;
    }

    /** Requests of other deployments are forgotten, and not logged. */
    void keepOnly(Set<String> deployments) {
        rings.keySet().retainAll(deployments);
        for (String deployment : deployments) {
            int share = Math.min(entriesPerDeployment, entries / deployments.size());
            rings.computeIfAbsent(deployment, name -> new Ring()).limit(share);
        }
    }

    void add(String deployment, LoggedRequest request) {
        Ring ring = rings.get(deployment);
        if (ring != null) {
            ring.add(request);
        }
    }

    RequestPage page(String deployment, long afterSequence, int maxEntries) {
        Ring ring = rings.get(deployment);
        return ring == null ? new RequestPage(List.of(), 0) : ring.page(afterSequence, Math.max(0, maxEntries));
    }

    /** @param path one character for each byte that the client sent */
    static String printable(String path) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < path.length() && text.length() <= MAX_PATH_CHARS; i++) {
            char c = path.charAt(i);
            if (c > ' ' && c <= '~') {
                text.append(c);
            } else {
                text.append('%').append(HexFormat.of().withUpperCase().toHexDigits((byte) c));
            }
        }
        return text.length() <= MAX_PATH_CHARS ? text.toString()
                : text.substring(0, MAX_PATH_CHARS - SHORTENED.length()) + SHORTENED;
    }

    private static final class Ring {

        private Deque<LoggedRequest> requests = new ArrayDeque<>();
        private int capacity;
        private long newestSequence;

        synchronized void limit(int newCapacity) {
            capacity = newCapacity;
            if (requests.size() > capacity) {
                requests = new ArrayDeque<>(page(-1, capacity).requests());
            }
        }

        synchronized void add(LoggedRequest request) {
            newestSequence++;
            requests.addLast(request);
            if (requests.size() > capacity) {
                requests.removeFirst();
            }
        }

        synchronized RequestPage page(long afterSequence, int maxEntries) {
            long forgotten = newestSequence - requests.size();
            long wanted = afterSequence < 0 ? newestSequence - maxEntries : afterSequence;
            long after = wanted > newestSequence ? forgotten : Math.max(forgotten, wanted);
            List<LoggedRequest> found = requests.stream().skip(after - forgotten).limit(maxEntries).toList();
            return new RequestPage(found, after + found.size());
        }
    }
}
