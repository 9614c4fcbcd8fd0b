package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.kernel.Failures;
import io.lazuli.spec.packages.DeployedPackage;
import io.lazuli.spec.packages.PackageSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The warnings that need the content of packages. Its stages never fail, and end in time. A change begins without waiting for
 * them, so they delay only its answer.
 */
record PackageWarnings(PackageSource packages, Duration maxWait) {

    /** The command line waits 15 s for the answer. */
    static final Duration MAX_WAIT = Duration.ofSeconds(6);
    private static final Logger LOG = LoggerFactory.getLogger(PackageWarnings.class);

    CompletionStage<List<String>> ofUpdate(DeploymentState state, Cause cause, VersionSpec next) {
        CompletionStage<List<String>> ofTypes = storedTypes(state, next);
        return cause == Cause.DEPLOY || cause == Cause.STAGE ? both(ofTypes, unusedFiles(state.name(), next)) : ofTypes;
    }

    /** The version of an update that has stopped halfway has stored events too. */
    CompletionStage<List<String>> storedTypes(DeploymentState state, VersionSpec next) {
        Optional<Version> target = state.update().filter(update -> update.cause() != Cause.STAGE).map(Update::target);
        return Stream.concat(Stream.of(state.current()), target.stream())
                .map(running -> storedTypes(state.name(), running.spec(), next)).reduce(PackageWarnings::both).orElseThrow();
    }

    CompletionStage<List<String>> storedTypes(String deployment, VersionSpec running, VersionSpec next) {
        return inTime(packages.storedTypeWarnings(packageOf(running), packageOf(next))).exceptionally(failure -> {
            LOG.warn("The stored types of the deployment {} were not compared: {}", deployment, reason(failure));
            return List.of("the types of stored events and states could not be compared with those of the running package ("
                    + (Failures.cause(failure) instanceof TimeoutException ? reason(failure) : "the node's log says why")
                    + "). If the roles store any, check that the new version reads them");
        });
    }

    CompletionStage<List<String>> unusedFiles(String deployment, VersionSpec next) {
        return inTime(packages.unusedFileWarnings(packageOf(next))).exceptionally(failure -> {
            LOG.warn("The package of the deployment {} was not searched for unused files: {}", deployment, reason(failure));
            return List.of();
        });
    }

    private CompletionStage<List<String>> inTime(CompletionStage<List<String>> work) {
        CompletableFuture<List<String>> own = work.toCompletableFuture().copy();
        return own.orTimeout(maxWait.toMillis(), TimeUnit.MILLISECONDS);
    }

    private String reason(Throwable failure) {
        return Failures.cause(failure) instanceof TimeoutException ? "it took more than " + maxWait.toSeconds() + " s"
                : FabricAsking.rootMessage(failure);
    }

    private static CompletionStage<List<String>> both(CompletionStage<List<String>> one, CompletionStage<List<String>> other) {
        return one.thenCombine(other, (first, second) -> Stream.concat(first.stream(), second.stream()).distinct().toList());
    }

    private static DeployedPackage packageOf(VersionSpec version) {
        return new DeployedPackage(version.packageDigest(), version.roles());
    }
}
