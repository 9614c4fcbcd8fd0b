package io.lazuli.cli.top;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * What a cloud tells at one moment.
 *
 * @param deployments missing if the cloud cannot tell them now
 * @param scrapes by node, of those that answered
 */
record Reading(JsonNode status, JsonNode deployments, Map<String, Scrape> scrapes) {

    private static final Pattern LOOPBACK = Pattern.compile("https?://(localhost|127\\.[\\d.]+|\\[::1])([:/].*)?");

    /** Asks the client's own endpoints first, because the addresses that nodes announce may not be reachable from here. */
    static Reading take(AdminClient admin) {
        JsonNode status = admin.get("/status");
        Map<String, Scrape> scrapes = new HashMap<>();
        scrape(admin, admin.endpoints(), status, scrapes);
        boolean here = admin.endpoints().stream().anyMatch(LOOPBACK.asMatchPredicate());
        List<String> others = new ArrayList<>();
        for (JsonNode node : status.path("nodes")) {
            String endpoint = node.path("endpoints").path("admin").asText("");
            boolean missing = node.path("state").asText().equals("up") && !scrapes.containsKey(node.path("id").asText());
            if (missing && !endpoint.isEmpty() && !admin.endpoints().contains(endpoint)
                    && (here || !LOOPBACK.matcher(endpoint).matches())) {
                others.add(endpoint);
            }
        }
        scrape(admin, others, status, scrapes);
        return new Reading(status, deployments(admin), scrapes);
    }

    private static void scrape(AdminClient admin, List<String> endpoints, JsonNode status, Map<String, Scrape> scrapes) {
        List<CompletableFuture<Optional<Scrape>>> asked = endpoints.stream()
                .map(endpoint -> admin.metrics(endpoint).thenApply(text -> text.map(all -> Scrape.parse(all, System.nanoTime()))))
                .toList();
        asked.stream().flatMap(answer -> answer.join().stream())
                .filter(scrape -> scrape.identity("cloud").equals(Optional.of(status.path("cloud").asText())))
                .forEach(scrape -> scrapes.putIfAbsent(scrape.identity("node").orElseThrow(), scrape));
    }

    private static JsonNode deployments(AdminClient admin) {
        try {
            return admin.get("/deployments").path("deployments");
        } catch (AdminException | CliException unavailable) {
            return MissingNode.getInstance();
        }
    }
}
