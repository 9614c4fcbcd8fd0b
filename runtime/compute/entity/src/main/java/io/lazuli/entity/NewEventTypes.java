package io.lazuli.entity;

import io.lazuli.fabric.api.UpdateService;
import io.lazuli.host.link.NodeServices;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.support.link.RequestException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Keeps an update from being undone once its code has stored an event that the old package could not read. The deployment hears
 * of it before the event is stored. One for each run of an entity role; safe for any thread.
 */
final class NewEventTypes implements Function<String, CompletionStage<?>> {

    private static final int MAX_REMEMBERED = 1_000;
    private static final int MAX_NAME_CHARS = 1_000;

    private record Checked(String packageDigest, String className) {}

    private final InstanceSpec instance;
    private final LocalHosts hosts;
    private final NodeServices.PackageClasses packages;
    private final UpdateService updates;
    private final Map<Checked, CompletableFuture<?>> checks = new HashMap<>();

    NewEventTypes(InstanceSpec instance, LocalHosts hosts, NodeServices.PackageClasses packages, UpdateService updates) {
        this.instance = instance;
        this.hosts = hosts;
        this.packages = packages;
        this.updates = updates;
    }

    /** Fails if the update is already being undone. */
    @Override
    public CompletionStage<?> apply(String className) {
        if (className.length() > MAX_NAME_CHARS) {
            return RequestException.failed("the name of an event's class has at most " + MAX_NAME_CHARS + " characters");
        }
        Optional<String> other = hosts.role(instance.key().deployment(), instance.key().role()).map(CallableRole::packageDigest)
                .filter(digest -> !digest.equals(instance.packageDigest()));
        return other.isEmpty() ? CompletableFuture.completedFuture(null) : check(new Checked(other.get(), className));
    }

    private synchronized CompletionStage<?> check(Checked type) {
        if (checks.size() >= MAX_REMEMBERED) {
            checks.clear();
        }
        return checks.compute(type, (same, known) -> known != null && !known.isCompletedExceptionally() ? known
                : packages.has(type.packageDigest(), type.className()).thenCompose(has -> has
                        ? CompletableFuture.completedFuture(null)
                        : updates.noteNewEventType(instance.key().deployment(), instance.packageDigest(), type.className()))
                        .toCompletableFuture());
    }
}
