package io.lazuli.fabric.service.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.CustomHost;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.documents.Documents;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WildcardGrantsTest {

    private static final String WILDCARD = "*.apps.example.org";
    private static final List<CustomHost> FOREIGN = List.of(new CustomHost("a.b.apps.example.org", "blog", "default"));
    private static final List<CustomHost> OWN = List.of(new CustomHost(WILDCARD, "shop", "blue"));

    private static final class OneDocument implements Documents {
        private Optional<String> text = Optional.empty();

        @Override
        public CompletionStage<Optional<String>> read(String name) {
            return CompletableFuture.completedStage(text);
        }

        @Override
        public CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
            text = Optional.of(change.apply(text));
            return CompletableFuture.completedStage(text.get());
        }
    }

    private final StoredProjects stored =
            new StoredProjects(new OneDocument(), FormatLevel.at(FormatLevel.GATEWAY), Clock.system(), List::of);
    /** What the controller answers next. Afterwards it knows no hosts. */
    private final Deque<List<CustomHost>> answers = new ArrayDeque<>();
    private final WildcardGrants grants = new WildcardGrants(
            stored, () -> CompletableFuture.completedStage(answers.isEmpty() ? List.of() : answers.remove()), "");

    @BeforeEach
    void createProject() {
        done(stored.change(table -> table.added(ProjectEntry.open("blue", "blue", false, Quotas.NONE, 1))));
    }

    @Test
    void grantsOfTwoProjectsNeverOverlapAndEndWithTheirProject() {
        done(grants.grant("blue", WILDCARD));
        done(grants.grant("blue", WILDCARD));
        done(grants.grant("blue", "*.eu.apps.example.org"));
        done(grants.grant("default", "*.webapps.example.org"));

        for (String wildcard : List.of(WILDCARD, "*.example.org", "*.us.apps.example.org")) {
            assertRefused("is granted to project 'blue'", grants.grant("default", wildcard));
        }
        assertEquals(List.of(WILDCARD, "*.eu.apps.example.org"), ofBlue());
        done(stored.change(table -> table.closing("blue", "rm").closed("blue", "rm", ProjectEntry.Phase.REMOVED)));
        done(grants.grant("default", WILDCARD));
    }

    @Test
    void aGrantIsUndoneIfAnotherProjectClaimsARouteMeanwhile() {
        answers.addAll(List.of(List.of(), FOREIGN));

        assertRefused("deployment 'blog'", grants.grant("blue", WILDCARD));
        assertEquals(List.of(), ofBlue());
    }

    @Test
    void aRevocationIsUndoneIfTheWildcardIsClaimedMeanwhile() {
        done(grants.grant("blue", WILDCARD));
        answers.addAll(List.of(List.of(), OWN));

        assertRefused("deployment 'shop'", grants.revoke("blue", WILDCARD));
        assertEquals(List.of(WILDCARD), ofBlue());
    }

    @Test
    void theDoctorNamesOnlyRoutesThatContradictTheGrants() {
        answers.add(OWN);
        assertTrue(done(grants.findings()).getFirst().remedy().contains("lazuli wildcard grant"));

        done(grants.grant("blue", WILDCARD));
        answers.addAll(List.of(OWN, FOREIGN));
        assertEquals(List.of(), done(grants.findings()));
        assertTrue(done(grants.findings()).getFirst().problem().startsWith("blog serves"));
    }

    private List<String> ofBlue() {
        return done(stored.read()).get("blue").wildcards();
    }

    private static <T> T done(CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    private static void assertRefused(String cause, CompletionStage<?> call) {
        String message = assertThrows(CompletionException.class, () -> done(call)).getMessage();
        assertTrue(message.contains(cause), message);
    }
}
