package io.lazuli.vault.secrets;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Resource;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.fabric.api.UpdateService.SecretUse;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.role.SecretRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Joins the stored secrets with the deployments that use them. */
record ProjectSecrets(SecretWriter writer, SecretUsers users, Predicate<String> projectExists, Clock clock)
        implements SecretOperations {

    @Override
    public SecretApi.Secrets list(String project) {
        requireProject(project);
        SecretIndex index = Blocking.await(writer.rows().index(project));
        List<SecretUse> uses = index.names().isEmpty() ? List.of() : users.uses(project);
        return new SecretApi.Secrets(project, index.names().stream()
                .map(name -> new SecretApi.Secret(name, versions(project, name, index.entry(name)), usesOf(name, uses)))
                .toList());
    }

    /** None if the newest was lost with its master key. */
    private List<SecretApi.SecretVersion> versions(String project, String name, SecretIndex.Entry entry) {
        return entry.newest().filter(newest -> Blocking.await(writer.rows().has(project, name, newest.number()))).isEmpty()
                ? List.of()
                : entry.versions().stream().map(one -> new SecretApi.SecretVersion(one.number(), one.atMillis())).toList();
    }

    /** If the node dies between the write and the updates, {@link SecretRollout} begins them. */
    @Override
    public SecretApi.Stored set(String project, String name, String value) {
        requireProject(project);
        List<SecretUse> uses = users.uses(project);
        Set<Integer> pinned = uses.stream().flatMap(use -> use.kept().stream()).filter(secret -> secret.name().equals(name))
                .map(SecretRef::version).collect(Collectors.toSet());
        SecretWriter.Written written = writer.set(project, name, value, pinned, clock.epochMillis());
        forgetIfRemoved(project);
        int version = written.version().number();
        List<SecretApi.Roll> rolls = new ArrayList<>();
        users.follow(usesOf(name, uses).stream().filter(use -> use.version() != version).map(SecretApi.Use::deployment)
                .distinct().toList()).forEach((deployment, roll) -> {
                    if (roll.state() != Roll.State.CURRENT) {
                        rolls.add(new SecretApi.Roll(deployment, ApiJson.word(roll.state()), roll.version(), roll.reason()));
                    }
                });
        List<String> needBuild = uses.stream().filter(use -> written.changed() && use.builtWith().contains(name))
                .map(SecretUse::deployment).toList();
        return new SecretApi.Stored(project, name, version, written.changed(), written.version().sealed(), rolls,
                needBuild.isEmpty() ? null : needBuild);
    }

    @Override
    public List<String> create(String project, SortedMap<String, String> values) {
        requireProject(project);
        List<String> created = writer.create(project, values, clock.epochMillis());
        forgetIfRemoved(project);
        return created;
    }

    /** The project may have been removed during a write. The next one of its name must inherit nothing. */
    private void forgetIfRemoved(String project) {
        if (!projectExists.test(project)) {
            writer.forget(project);
            throw Resource.project(project).notFound();
        }
    }

    @Override
    public void remove(String project, String name) {
        requireProject(project);
        List<String> using = users.uses(project).stream().filter(use -> use.needs(name)).map(SecretUse::deployment).toList();
        if (!using.isEmpty()) {
            throw new ApiException(409, "SecretInUse", "the secret '" + name + "' is used by " + String.join(", ", using)
                    + "; 'lazuli config " + using.getFirst() + "' shows where, and a staged version counts too");
        }
        if (!writer.remove(project, name)) {
            throw noSecret(project, name);
        }
    }

    @Override
    public SecretApi.Revealed reveal(String project, String name, int version) {
        requireProject(project);
        int newest = Blocking.await(writer.rows().index(project)).entry(name).newest()
                .orElseThrow(() -> noSecret(project, name)).number();
        int number = version == 0 ? newest : version;
        return new SecretApi.Revealed(name, number, Blocking.await(writer.rows().value(project, name, number))
                .orElseThrow(() -> new ApiException(
                        404, "SecretNotFound", "the secret '" + name + "' has no version " + number)));
    }

    private static List<SecretApi.Use> usesOf(String name, List<SecretUse> uses) {
        return uses.stream().flatMap(use -> use.running().stream().filter(secret -> secret.name().equals(name))
                .map(SecretRef::version).sorted().map(version -> new SecretApi.Use(use.deployment(), version))).toList();
    }

    private void requireProject(String project) {
        if (!projectExists.test(project)) {
            throw Resource.project(project).notFound();
        }
    }

    private static ApiException noSecret(String project, String name) {
        return new ApiException(404, "SecretNotFound", "project '" + project + "' has no secret '" + name + "'");
    }
}
