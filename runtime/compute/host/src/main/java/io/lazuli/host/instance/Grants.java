package io.lazuli.host.instance;

import io.lazuli.host.ProjectResources;
import io.lazuli.host.StartFailure;
import io.lazuli.host.code.Grant;
import io.lazuli.host.container.Containers;
import io.lazuli.host.identity.Pass;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.identity.TokenEndpoint;
import io.lazuli.host.network.OwnNetwork;
import io.lazuli.host.network.SandboxNetworks;
import io.lazuli.host.place.NameFiles;
import io.lazuli.host.sandbox.Sandboxes;
import io.lazuli.role.CloudService;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.DatabaseAccess;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.NetworkOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Does what must precede each start of code on a node. Methods return at once; stages fail with a {@link StartFailure}. */
public record Grants(
        ProjectResources projectResources, Sandboxes sandboxes, NameFiles files, TokenEndpoint tokens, Executor blocking,
        SandboxNetworks networks, StorageAccess storageOfNode, Containers containers) {

    private static final long TIMEOUT_SECONDS = 30;

    /** @param earlier of the same instance. With it the code also restarts while the store has no majority */
    public CompletionStage<Grant> prepare(InstanceSpec spec, Optional<Grant> earlier) {
        if (!spec.options().hasImage()) {
            return grant(spec, earlier);
        }
        // The layers come first, because keys and passwords may change during a long fetch.
        return containers.fetch(spec.tenancy().project(), spec.options().image())
                .thenCombine(networks.prepare(), (fetched, problem) -> spec)
                .thenCompose(ready -> grant(ready, earlier)).thenApply(grant -> grant.with(containers));
    }

    private CompletionStage<Grant> grant(InstanceSpec spec, Optional<Grant> earlier) {
        return CompletableFuture.runAsync(() -> claim(spec), blocking).thenCompose(claimed -> sandboxesOf(spec)).thenCompose(
                confined -> storageOf(spec, earlier.flatMap(Grant::storage)).thenCombine(
                        earlier.isPresent() ? CompletableFuture.completedStage(earlier.get().secrets()) : secretsOf(spec),
                        (storage, secrets) -> new Grant(storage, secrets, confined, List.of())
                                .inProject(spec.tenancy().project()))
                        .thenCombine(databasesOf(spec, earlier.map(Grant::databases)), Grant::with))
                .thenCompose(grant -> identityOf(spec, earlier.map(Grant::identity)).thenApply(grant::with))
                .thenCompose(grant -> withNetwork(spec, grant));
    }

    /** Whether an earlier start has shown that this node lacks the sandbox or the network that the code needs. */
    public boolean isKnownToLackIsolation(InstanceSpec spec) {
        String problem = spec.options().hasImage() ? containers.support().problem() : sandboxes.problem();
        return !problem.isEmpty() || (spec.needsNetwork() && !networks.problem().isEmpty());
    }

    private CompletionStage<Grant> withNetwork(InstanceSpec spec, Grant grant) {
        if (!spec.needsNetwork()) {
            if (!spec.options().network().equals(NetworkOptions.NONE)) {
                throw new StartFailure(StartFailure.Kind.LASTING, "its ports need a project with its own network; run"
                        + " 'lazuli project set " + spec.tenancy().project() + " --network'");
            }
            return CompletableFuture.completedStage(grant);
        }
        return networks.prepare().thenApply(problem -> {
            if (!problem.isEmpty()) {
                throw new StartFailure(StartFailure.Kind.NO_SANDBOX, "the node cannot give it its own network: " + problem);
            }
            return grant.with(new OwnNetwork(networks, spec, grant.storage().orElse(storageOfNode)));
        });
    }

    /** A role host without an identity needs no pass. It asks for a token over its link. */
    private CompletionStage<RunIdentity> identityOf(InstanceSpec spec, Optional<RunIdentity> earlier) {
        boolean managed = spec.options().identity().managed();
        Map<CloudService, String> endpoints = managed ? projectResources.identities().endpoints(spec.tenancy())
                : spec.options().hasSignIn() ? Map.of(CloudService.ISSUER, projectResources.identities().issuer()) : Map.of();
        Optional<Pass> pass =
                managed || spec.options().web().storedSessions() ? Optional.of(new Pass(tokens, spec)) : Optional.empty();
        Optional<String> known = earlier.flatMap(RunIdentity::roleSecret);
        if (!spec.roleSecret() || known.isPresent()) {
            return CompletableFuture.completedStage(new RunIdentity(endpoints, known, pass));
        }
        return inTime(projectResources.identities().roleSecret(spec)).handle((secret, failure) -> {
            if (failure != null) {
                throw StartFailure.of("the node cannot get the secret by which the roles pass their sign-in", failure);
            }
            return new RunIdentity(endpoints, Optional.of(secret), pass);
        });
    }

    /** Empty for the node's own account. Only the default project gets that. */
    CompletionStage<Optional<StorageAccess>> storageOf(InstanceSpec spec, Optional<StorageAccess> earlier) {
        Tenancy tenancy = spec.tenancy();
        if (spec.options().identity().managed()) {
            return CompletableFuture.completedStage(Optional.of(projectResources.identities().keyless(tenancy)));
        }
        if (tenancy.account().isEmpty() && tenancy.project().equals(Tenancy.DEFAULT.project())) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return inTime(projectResources.storage(tenancy)).thenApply(Optional::of).exceptionally(failure -> {
            StartFailure why = StartFailure.of("the node cannot read the key of account '" + tenancy.account() + "'", failure);
            if (earlier.isEmpty() || why.kind() != StartFailure.Kind.TEMPORARY) {
                throw why;
            }
            return earlier;
        });
    }

    private void claim(InstanceSpec spec) {
        try {
            files.claim(spec.key().deployment(), spec.tenure());
        } catch (IOException | UncheckedIOException e) {
            throw StartFailure.of("the node cannot delete the files of the name's former owner", e);
        }
    }

    private CompletionStage<Optional<Sandboxes>> sandboxesOf(InstanceSpec spec) {
        if (!spec.needsSandbox() || spec.options().hasImage()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        if (spec.isolation() == Isolation.NODE) {
            throw new StartFailure(StartFailure.Kind.LASTING,
                    "'isolation = node' cannot run in the sandbox of project '" + spec.tenancy().project() + "'");
        }
        return sandboxes.require().thenApply(Optional::of);
    }

    private CompletionStage<Map<String, String>> secretsOf(InstanceSpec spec) {
        String project = spec.tenancy().project();
        Map<String, String> values = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> reads = new ArrayList<>();
        spec.secrets()
                .forEach((key, secret) -> reads.add(inTime(projectResources.secret(project, secret)).handle((value, failure) -> {
            if (failure != null) {
                throw StartFailure.of("the node cannot read secret '" + secret.name() + "'", failure);
            }
            values.put(key, value.orElseThrow(() -> new StartFailure(StartFailure.Kind.LASTING, "secret '" + secret.name()
                    + "' has no version " + secret.version() + " in project '" + project
                    + "'; set it with 'lazuli secret set'")));
            return null;
        })));
        return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new)).thenApply(all -> values);
    }

    /** They are read for each run, because a password may have been rolled. */
    private CompletionStage<List<DatabaseAccess>> databasesOf(InstanceSpec spec, Optional<List<DatabaseAccess>> earlier) {
        String project = spec.tenancy().project();
        List<CompletableFuture<DatabaseAccess>> reads = spec.options().databases().stream()
                .map(ref -> inTime(projectResources.database(project, ref)).thenApply(found -> found.orElseThrow(
                        () -> new StartFailure(StartFailure.Kind.LASTING, "project '" + project + "' has no database '"
                                + ref.database() + (ref.hasLogin() ? "' with the login '" + ref.login() : "")
                                + "'; restore it, or make it with 'lazuli database "
                                + (ref.hasLogin() ? "login add'" : "create'"))).as(ref.knownAs())))
                .toList();
        return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new)).handle((all, failure) -> {
            if (failure == null) {
                return reads.stream().map(CompletableFuture::join).toList();
            }
            StartFailure why = StartFailure.of("the node cannot get the login of a database", failure);
            return earlier.filter(known -> why.kind() == StartFailure.Kind.TEMPORARY).orElseThrow(() -> why);
        });
    }

    private static <T> CompletableFuture<T> inTime(CompletionStage<T> stage) {
        return stage.toCompletableFuture().copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
