package io.lazuli.audit;

import io.lazuli.api.Resource;
import io.lazuli.service.projects.Projects;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Fills in the projects that the server did not know. An entry that stays without one is seen by the cloud's owners alone. */
record ProjectLookup(Supplier<Projects> projects) implements UnaryOperator<List<LogEntry>> {

    private static final long MAX_WAIT_MILLIS = 300;

    @Override
    public List<LogEntry> apply(List<LogEntry> entries) {
        Map<String, CompletableFuture<String>> found = new HashMap<>();
        entries.stream().map(LogEntry::request).filter(request -> request.project().isEmpty())
                .forEach(request -> found.computeIfAbsent(request.resource(), this::projectOf));
        return entries.stream().map(entry ->
                entry.request().project().isEmpty() ? entry.in(found.get(entry.request().resource()).join()) : entry).toList();
    }

    /** Empty for the cloud, and for a text that is no resource. */
    static Optional<Resource> resourceOf(String text) {
        String name = text.substring(text.indexOf('/') + 1);
        return Stream.of(Resource.project(name), Resource.deployment(name), Resource.account(name), Resource.database(name))
                .filter(resource -> resource.toString().equals(text)).findFirst();
    }

    private CompletableFuture<String> projectOf(String text) {
        Optional<Resource> resource = resourceOf(text);
        if (resource.isEmpty()) {
            return CompletableFuture.completedFuture("");
        }
        return CompletableFuture.completedFuture(resource.get()).thenCompose(known -> projects.get().of(known))
                .thenApply(project -> project.orElse("")).orTimeout(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LoggerFactory.getLogger(ProjectLookup.class)
                            .debug("an entry of the audit log lacks the project of {}: {}", text, failure.toString());
                    return "";
                });
    }
}
