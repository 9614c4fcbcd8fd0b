package io.lazuli.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.api.monitor.DiagnosisApi.Members;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.monitor.StatusApi.Node;
import io.lazuli.api.monitor.StatusApi.Status;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.net.client.Trust;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The management APIs that were named or found on this machine, each asked by itself: a node that is cut off from the others
 * still answers at its own. The token goes to no other address.
 */
final class Contacts {

    /** Longer than a node waits for another. */
    private static final Duration TIMEOUT = Duration.ofSeconds(28);
    private static final int MAX_PARALLEL = 16;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    /** There is no status after a failure. There are no members if the node is of a version without a diagnosis. */
    private record Contact(AdminClient client, Reply<Status> status, Optional<Members> members, String failure, boolean refused) {

        static Contact failed(AdminClient client, String failure, boolean refused) {
            return new Contact(client, null, Optional.empty(), failure, refused);
        }

        long upNodes() {
            return status.value().nodes().stream().filter(node -> node.state().equals("up")).count();
        }
    }

    private final List<Contact> answering;
    private final String silence;

    private Contacts(List<Contact> all) {
        answering = all.stream().filter(contact -> contact.failure().isEmpty())
                .sorted(Comparator.comparingLong(contact -> -contact.upNodes())).toList();
        silence = answering.isEmpty() ? String.join("; ", all.stream().map(Contact::failure).toList()) : "";
    }

    /** @throws CliException if none answers and one refuses the token, which says nothing of the cloud's health */
    static Contacts ask(Map<String, Optional<String>> tokensByEndpoint, Trust trust) {
        List<Contact> all = inParallel(
                List.copyOf(tokensByEndpoint.keySet()), endpoint -> contact(endpoint, tokensByEndpoint.get(endpoint), trust));
        Contacts contacts = new Contacts(all);
        if (contacts.answering.isEmpty() && all.stream().anyMatch(Contact::refused)) {
            throw new CliException(contacts.silence);
        }
        return contacts;
    }

    static <T, R> List<R> inParallel(List<T> items, Function<T, R> work) {
        try (ExecutorService threads = Executors.newFixedThreadPool(MAX_PARALLEL)) {
            List<CompletableFuture<R>> results = new ArrayList<>();
            items.forEach(item -> results.add(CompletableFuture.supplyAsync(() -> work.apply(item), threads)));
            return results.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static Contact contact(String endpoint, Optional<String> token, Trust trust) {
        AdminClient client = new AdminClient(List.of(endpoint), token, trust, endpoint).impatient(TIMEOUT);
        try {
            // Refusals of single questions would look like nodes that are silent.
            if (client.hasLimitedToken() && !hasInCloud(client.call(AccessApi.WHOAMI), "operator", "owner")) {
                return Contact.failed(client, endpoint + ": only an operator or owner of the whole cloud may examine it; "
                        + "'lazuli status' and 'lazuli ps' show what this token sees", true);
            }
            Reply<Status> status = client.ask(StatusApi.STATUS);
            return status.json().has("nodes")
                    ? new Contact(client, status, Lookup.ifSupported(() -> client.call(DiagnosisApi.MEMBERS)), "", false)
                    : Contact.failed(client, endpoint + " is no management API of Lazuli", false);
        } catch (AdminException e) {
            boolean refused = e.status() == UNAUTHORIZED || e.status() == FORBIDDEN;
            return Contact.failed(client, endpoint + ": " + e.getMessage(), refused);
        } catch (CliException e) {
            return Contact.failed(client, reason(e), false);
        }
    }

    private static boolean hasInCloud(AccessApi.Identity caller, String... roles) {
        return caller.grants().stream()
                .anyMatch(grant -> grant.scope().equals(Resource.CLOUD.toString()) && List.of(roles).contains(grant.role()));
    }

    /** Without the client's advice, which a finding gives better. */
    static String reason(RuntimeException failure) {
        return failure.getMessage().replaceFirst("^no node of the cloud at .*? answers \\((.*)\\); .*", "$1");
    }

    /** Why none answers; empty if one does, or if there is none. */
    String silence() {
        return silence;
    }

    /** Of the node that sees most of the cloud. */
    Optional<Reply<Status>> status() {
        return answering.stream().findFirst().map(Contact::status);
    }

    /** The client behind {@link #status}. */
    AdminClient best() {
        return answering.getFirst().client();
    }

    /**
     * Those of the best status. A node that only another status lists is added as down. One that waits to join tells of
     * itself.
     */
    List<Facts.Member> nodes() {
        Map<String, Facts.Member> byId = new LinkedHashMap<>();
        for (Contact contact : answering) {
            contact.status().value().nodes().forEach(node ->
                    byId.putIfAbsent(node.id(), member(node, contact == answering.getFirst() ? node.state() : "down")));
        }
        answering.stream().flatMap(contact -> contact.status().value().nodes().stream())
                .filter(node -> node.state().equals("waiting") && byId.get(node.id()).state().equals("down"))
                .forEach(node -> byId.put(node.id(), member(node, node.state())));
        return List.copyOf(byId.values());
    }

    private static Facts.Member member(Node node, String state) {
        return new Facts.Member(node.id(), state, Set.copyOf(node.roles()), node.endpoints(), node.warnings());
    }

    /** The highest that the node understands; 0 if that is not known. */
    int formatLevel(String node) {
        return answering.stream().flatMap(contact -> contact.members().stream())
                .mapToInt(members -> members.formatLevels().getOrDefault(node, 0)).max().orElse(0);
    }

    /** Whether APIs answer, but all are of a version without a diagnosis. */
    boolean areAllOlder() {
        return !answering.isEmpty() && answering.stream().allMatch(contact -> contact.members().isEmpty());
    }

    /** Asks the node at its own API, or else through one that has it as a member. Throws as {@link AdminClient#call} does. */
    <T> T ask(String node, String topic, String id, long offset, Class<T> answer) {
        Contact way = first(members -> members.node().equals(node))
                .or(() -> first(members -> members.formatLevels().containsKey(node)))
                .orElseThrow(() -> new CliException(answering.isEmpty() ? "no management API answers for it"
                        : areAllOlder() ? "the management API is of an older version" : "it is no member of the cluster"));
        JsonNode json = way.client().call(DiagnosisApi.ASK, new DiagnosisApi.Question(node, topic, id, offset));
        return Reply.read(json, answer).value();
    }

    private Optional<Contact> first(Predicate<Members> wanted) {
        return answering.stream().filter(contact -> contact.members().filter(wanted).isPresent()).findFirst();
    }
}
