package io.lazuli.admin;

import io.lazuli.admin.access.Authority;
import io.lazuli.admin.access.Identities;
import io.lazuli.admin.tokens.AccessStore;
import io.lazuli.api.Resource;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.audit.AuditEntry;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/** A store in memory that several servers can share, two projects, and an audit log that writes down what it gets. */
final class FakeAuthority implements Documents, Projects {

    final Map<Resource, String> owners = new ConcurrentHashMap<>(Map.of(Resource.deployment("cart"), "shop",
            Resource.account("shop"), "shop", Resource.deployment("wiki"), "docs", Resource.account("docs"), "docs"));
    final List<AuditEntry> entries = new CopyOnWriteArrayList<>();
    final FakeIssuer issuer = new FakeIssuer();
    final Semaphore entered = new Semaphore(0);
    volatile CompletionStage<Void> recorded = CompletableFuture.completedStage(null);
    volatile boolean away;
    volatile Optional<String> document = Optional.empty();

    /** Of one life of a node. */
    Authority ofNode(Clock clock) {
        return new Authority(new AccessStore(this, FormatLevel.at(FormatLevel.TEAMS), clock), this, entry -> {
            entries.add(entry);
            entered.release();
            return recorded;
        }, new Identities(issuer, issuer));
    }

    @Override
    public CompletionStage<Optional<String>> read(String name) {
        return answer(() -> document);
    }

    @Override
    public synchronized CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        return answer(() -> {
            document = Optional.of(change.apply(document));
            return document.orElseThrow();
        });
    }

    @Override
    public CompletionStage<List<Project>> list() {
        return answer(() -> List.of(
                new Project("default", "", false), new Project("docs", "docs", true), new Project("shop", "shop", true)));
    }

    @Override
    public CompletionStage<Optional<String>> of(Resource resource) {
        return ownership().thenApply(all -> all.of(resource));
    }

    @Override
    public CompletionStage<Ownership> ownership() {
        return answer(() -> new Ownership(owners));
    }

    private <T> CompletionStage<T> answer(Supplier<T> value) {
        return away ? CompletableFuture.failedStage(new IllegalStateException("no majority"))
                : CompletableFuture.supplyAsync(value, Runnable::run);
    }
}
