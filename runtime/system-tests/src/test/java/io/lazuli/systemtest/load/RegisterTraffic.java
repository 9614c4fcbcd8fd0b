package io.lazuli.systemtest.load;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One client that overwrites numbers, in entities of a table or in blobs, and reads each at another node as soon as the write is
 * acknowledged: the last acknowledged number must be there. It waits for its answers. A write without an answer may still
 * happen later, so its place is left alone from then on.
 */
public final class RegisterTraffic extends Traffic {

    /** @param url of a place at one node; the place's name stands for {@code %s}. @param body the number stands for {@code %d} */
    public record Place(String url, Map<String, String> headers, String body) {}

    private static final Pattern NUMBER = Pattern.compile("number[\":=]+(\\d+)");
    private static final int PLACES = 8;
    private static final int STEADY_OPERATIONS = 10;
    private static final long SERVICE_TIMEOUT_MILLIS = 240_000;
    private static final int LAST_ATTEMPTS = 20;
    private static final Duration TRY_TIMEOUT = Duration.ofSeconds(10);
    private static final int NOT_FOUND = 404;
    private static final long ABSENT = 0;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TRY_TIMEOUT).build();
    private final String service;
    private final List<Place> nodes;
    private final long restNanos;
    private final ServiceGap gap = newGap();
    private final AtomicLong verified = new AtomicLong();
    private final AtomicLong unanswered = new AtomicLong();
    /** What follows belongs to the client, and after its end to whoever asks for {@link #problems}. */
    private final Map<String, Long> acknowledged = new TreeMap<>();
    private final List<String> stale = new ArrayList<>();
    private final List<String> unread = new ArrayList<>();
    private int node;

    /** @param nodes the same places at every node; @param rest before each write */
    public RegisterTraffic(String service, List<Place> nodes, Duration rest) {
        super(STEADY_OPERATIONS, SERVICE_TIMEOUT_MILLIS);
        this.service = service;
        this.nodes = List.copyOf(nodes);
        this.restNanos = rest.toNanos();
    }

    @Override
    public void start() {
        startClient(service + "-registers", this::workUntilStopped);
    }

    private void workUntilStopped() {
        String[] names = new String[PLACES];
        for (long number = 1; !stopped(); number++) {
            LockSupport.parkNanos(restNanos);
            int place = (int) (number % PLACES);
            String name = names[place] == null ? "place" + number : names[place];
            names[place] = name;
            acknowledged.remove(name);
            if (write(name, number)) {
                acknowledged.put(name, number);
                node++;
                verify(name, number);
            } else {
                unanswered.incrementAndGet();
                names[place] = null;
                node++;
            }
        }
    }

    private boolean write(String name, long number) {
        Place place = nodes.get(node % nodes.size());
        HttpRequest.Builder request =
                request(place, name).PUT(HttpRequest.BodyPublishers.ofString(String.format(place.body, number)));
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode() / 100 == 2;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** False if no node answered. */
    private boolean verify(String name, long number) {
        for (int attempt = 0; attempt < nodes.size(); attempt++) {
            try {
                long found = read(name);
                verified.incrementAndGet();
                gap.success();
                if (found != number) {
                    stale.add(name + " holds " + found + " instead of " + number);
                }
                return true;
            } catch (IOException e) {
                node++;
            }
        }
        return false;
    }

    private long read(String name) throws IOException {
        try {
            HttpRequest request = request(nodes.get(node % nodes.size()), name).GET().build();
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            Matcher number = NUMBER.matcher(response.body());
            if (response.statusCode() == NOT_FOUND) {
                return ABSENT;
            }
            if (response.statusCode() / 100 != 2 || !number.find()) {
                throw new IOException(response.statusCode() + " " + response.body());
            }
            return Long.parseLong(number.group(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static HttpRequest.Builder request(Place place, String name) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(place.url.replace("%s", name))).timeout(TRY_TIMEOUT);
        place.headers.forEach(request::setHeader);
        return request;
    }

    @Override
    public List<String> problems() {
        Broken broken = broken();
        return broken.isNothing() ? List.of() : List.of(broken.toString());
    }

    /** Reads everything once more, after the client's end. */
    public Broken broken() {
        acknowledged.forEach((name, number) -> {
            int attempt = 0;
            while (!verify(name, number) && attempt < LAST_ATTEMPTS) {
                attempt++;
            }
            if (attempt == LAST_ATTEMPTS) {
                unread.add(service + "/" + name);
            }
        });
        System.out.printf("%s: %d numbers read back, %d writes without an answer%n", service, verified.get(), unanswered.get());
        return Broken.lost(service, stale).and(new Broken(List.of(), List.of(), List.of(), List.copyOf(unread)));
    }
}
