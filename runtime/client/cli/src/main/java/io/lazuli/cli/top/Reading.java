package io.lazuli.cli.top;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.monitor.StatusApi;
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
 * @param deployments empty if the cloud cannot tell them now
 * @param scrapes by node, of those that answered
 */
record Reading(StatusApi.Status status, List<Deployment> deployments, Map<String, Scrape> scrapes) {

    private static final Pattern LOOPBACK = Pattern.compile("https?://(localhost|127\\.[\\d.]+|\\[::1])([:/].*)?");

    /** Asks the client's own endpoints first, because the addresses that nodes announce may not be reachable from here. */
    static Reading take(AdminClient admin) {
        StatusApi.Status status = admin.call(StatusApi.STATUS);
        Map<String, Scrape> scrapes = new HashMap<>();
        scrape(admin, admin.endpoints(), status, scrapes);
        boolean here = admin.endpoints().stream().anyMatch(LOOPBACK.asMatchPredicate());
        List<String> others = new ArrayList<>();
        for (StatusApi.Node node : status.nodes()) {
            String announced = node.endpoints().getOrDefault("admin", "");
            // A port that speaks both is announced with HTTP, but the token must not leave TLS.
            String endpoint = admin.endpoints().getFirst().startsWith("https:") && LOOPBACK.matcher(announced).matches()
                    ? announced.replaceFirst("^http:", "https:") : announced;
            boolean missing = node.state().equals("up") && !scrapes.containsKey(node.id());
            if (missing && !endpoint.isEmpty() && !admin.endpoints().contains(endpoint)
                    && (here || !LOOPBACK.matcher(endpoint).matches())) {
                others.add(endpoint);
            }
        }
        scrape(admin, others, status, scrapes);
        return new Reading(status, deployments(admin), scrapes);
    }

    private static void scrape(AdminClient admin, List<String> endpoints, StatusApi.Status status, Map<String, Scrape> scrapes) {
        List<CompletableFuture<Optional<Scrape>>> asked = endpoints.stream()
                .map(endpoint -> admin.metrics(endpoint).thenApply(text -> text.map(all -> Scrape.parse(all, System.nanoTime()))))
                .toList();
        for (int i = 0; i < asked.size(); i++) {
            String endpoint = endpoints.get(i);
            asked.get(i).join().ifPresent(scrape ->
                    nodeOf(scrape, endpoint, status).ifPresent(node -> scrapes.putIfAbsent(node, scrape)));
        }
    }

    /** The metrics of a project do not name their node, so the status must tell who is at the endpoint. */
    private static Optional<String> nodeOf(Scrape scrape, String endpoint, StatusApi.Status status) {
        if (scrape.identity("node").isPresent()) {
            return scrape.identity("node").filter(node -> scrape.identity("cloud").equals(Optional.of(status.cloud())));
        }
        return status.nodes().stream()
                .filter(node -> status.nodes().size() == 1 || endpoint.equals(node.endpoints().get("admin")))
                .map(StatusApi.Node::id).findFirst();
    }

    private static List<Deployment> deployments(AdminClient admin) {
        try {
            return admin.call(DeploymentApi.LIST).deployments();
        } catch (AdminException | CliException unavailable) {
            return List.of();
        }
    }
}
