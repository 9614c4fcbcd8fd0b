package io.lazuli.fabric.service;

import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.UpdateService.DatabaseUse;
import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.databases.DatabaseBindings;
import io.lazuli.service.databases.DatabaseUsers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Asks the deployments of a project about their databases. It fails if one does not answer, because that may use any. */
record DatabaseDeployments(FabricService fabric, DatabaseBindings bindings) implements DatabaseUsers {

    private static final int FIRST_PASSWORD = 1;

    @Override
    public CompletionStage<List<User>> of(String project, String database) {
        return CompletableFuture.supplyAsync(() -> users(project, database), Thread::startVirtualThread);
    }

    @Override
    public CompletionStage<List<String>> followPassword(String project, String database) {
        return CompletableFuture.supplyAsync(
                () -> follow(users(project, database).stream().map(User::deployment).toList()).entrySet().stream()
                        .flatMap(roll -> sentence(roll.getKey(), roll.getValue()).stream()).toList(), Thread::startVirtualThread);
    }

    /** Begins the updates that are due in these projects. Blocks. */
    Map<String, Roll> followIn(Set<String> projects) {
        return follow(deployments(projects).stream().map(DeploymentInfo::name).toList());
    }

    private static Optional<String> sentence(String deployment, Roll roll) {
        return switch (roll.state()) {
            case CURRENT -> Optional.empty();
            case UPDATING -> Optional.of(deployment + " takes the new password by its update to version " + roll.version() + ".");
            case WAITING -> Optional.of(deployment + " takes the new password later: " + roll.reason() + ".");
            case HELD -> Optional.of(deployment + " lacks the new password: " + roll.reason() + ".");
        };
    }

    private List<User> users(String project, String database) {
        List<String> ids = Blocking.await(bindings.list()).stream().map(DatabaseBindings.Database::id).toList();
        List<User> users = new ArrayList<>();
        for (DeploymentInfo info : deployments(Set.of(project))) {
            DatabaseUse use = Blocking.await(fabric.updates().databaseUse(info.name()));
            if (Stream.concat(use.named().stream(), use.running().stream()).anyMatch(ref -> ref.name().equals(database))) {
                // What was pinned to a predecessor of the database may have started with any of its passwords.
                users.add(new User(info.name(), use.running().stream().filter(ref -> ref.name().equals(database))
                        .mapToInt(ref -> ids.contains(ref.id()) ? ref.passwordVersion() : FIRST_PASSWORD)
                        .min().orElse(NO_PASSWORD)));
            }
        }
        return users;
    }

    private List<DeploymentInfo> deployments(Set<String> projects) {
        return Blocking.await(fabric.deployments()).stream().filter(info -> projects.contains(info.project()))
                .sorted(Comparator.comparing(DeploymentInfo::name)).toList();
    }

    private Map<String, Roll> follow(List<String> deployments) {
        Map<String, CompletionStage<Roll>> asked = new HashMap<>();
        deployments.forEach(name -> asked.put(name, fabric.updates().followPasswords(name)
                .exceptionally(failure -> new Roll(Roll.State.WAITING, 0, FabricAsking.rootMessage(failure)))));
        Map<String, Roll> rolls = new TreeMap<>();
        asked.forEach((name, roll) -> rolls.put(name, Blocking.await(roll)));
        return rolls;
    }
}
