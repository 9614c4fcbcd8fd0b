package io.lazuli.fabric.service.project;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.project.ProjectApi.Moved;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.ImageAccess;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.service.projects.Departure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Takes deployments and accounts to another project. Grants that name them go first, so no crash leaves one in the new one. */
record Moves(CloudProjects projects, Supplier<List<Departure>> departures, ImageAccess images) {

    CompletionStage<Moved> deployment(String name, String to, Caller caller) {
        projects.stored().requireLevel();
        return origin(Resource.deployment(name), FabricErrorCode.DEPLOYMENT_NOT_FOUND, to, caller).thenCompose(from ->
                from.equals(to) ? CompletableFuture.completedStage(new Moved(from, to, List.of()))
                        : images.claimForMove(to, name).thenCompose(claim -> claim.during(() -> projects.inventory()
                                .thenCompose(inventory -> move(name, from, inventory.table().get(to), inventory, caller)))));
    }

    private CompletionStage<Moved> move(String name, String from, ProjectEntry to, Inventory inventory, Caller caller) {
        if (inventory.leavesLimits(name, from, to) && !caller.mayInCloud(Permission.OWN)) {
            throw new FabricException(FabricErrorCode.FORBIDDEN, "this move needs the role owner in the cloud, because project '"
                    + to.name() + "' has no network with the egress and the opened destinations of project '" + from + "'");
        }
        FabricService fabric = projects.fabric().as(Requester.within(from));
        Optional<Holding> deployed = inventory.holdingsOf(from)
                .filter(holding -> holding.name().equals(name) && holding.standing() == Holding.ClaimState.DEPLOYED).findAny();
        CompletionStage<?> ready = fabric.checkTenancy(name, to.tenancy());
        if (deployed.isPresent()) {
            ready = ready.thenCompose(possible -> fabric.jobs().list(name)).thenAccept(jobs -> refuse(jobs.runs().stream()
                    .filter(run -> !run.result().hasEnded()).findFirst()
                    .map(run -> "a run of '" + name + "/" + run.role() + "' has not ended; wait for it, or stop it")));
        }
        boolean running = deployed.filter(holding -> holding.instances() > 0).isPresent();
        for (Departure departure : departures.get()) {
            ready = ready.thenCompose(possible -> departure.prepare(name, running)).thenAccept(Moves::refuse);
        }
        for (Departure departure : departures.get()) {
            ready = ready.thenCompose(possible -> departure.leaveBehind(name));
        }
        List<String> warnings = new ArrayList<>(List.of("its roles now get the storage account '" + projects.accountOf(to)
                + "'; their blobs, queues and tables stay in the account of project '" + from + "'"));
        if (!to.sandbox() && deployed.filter(holding -> holding.tenancy().sandbox()).isPresent()) {
            warnings.add("project '" + to.name() + "' has no sandbox");
            warnings.addAll(Inventory.warningsOfAppPaths(deployed.stream()));
        }
        if (!to.network() && deployed.filter(holding -> holding.tenancy().network()).isPresent()) {
            warnings.add("project '" + to.name() + "' shares the network of the nodes");
        }
        return ready.thenCompose(possible -> projects.stored().forget(Resource.deployment(name)))
                .thenCompose(forgotten -> fabric.setTenancy(name, to.tenancy()))
                .thenApply(moved -> new Moved(from, to.name(), warnings));
    }

    CompletionStage<Moved> account(String name, String to, Caller caller) {
        projects.stored().requireLevel();
        return origin(Resource.account(name), FabricErrorCode.ACCOUNT_NOT_FOUND, to, caller).thenCompose(from ->
                projects.accounts().move(name, to, Optional.of(from)).thenApply(moved -> new Moved(from, to, from.equals(to)
                        ? List.of()
                        : List.of("whoever knows a key of the account can still use it; roll both keys to end that"))));
    }

    /** The project that has the resource. Fails unless the caller owns both projects. */
    private CompletionStage<String> origin(Resource resource, FabricErrorCode notFound, String to, Caller caller) {
        return projects.of(resource).thenApply(owner -> {
            String from = owner.orElseThrow(() -> new FabricException(notFound, "there is no " + resource));
            if (!caller.mayInProject(Permission.OWN, from) || !caller.mayInProject(Permission.OWN, to)) {
                throw new FabricException(FabricErrorCode.FORBIDDEN,
                        "a move needs the role owner in both projects, '" + from + "' and '" + to + "'");
            }
            return from;
        });
    }

    private static void refuse(Optional<String> obstacle) {
        obstacle.ifPresent(cause -> {
            throw new FabricException(FabricErrorCode.MOVE_REFUSED, cause);
        });
    }
}
