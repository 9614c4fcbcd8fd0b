package io.lazuli.host.code;

import io.lazuli.host.container.ContainerFiles;
import io.lazuli.host.container.Containers;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.log.Mask;
import io.lazuli.host.network.OwnNetwork;
import io.lazuli.host.sandbox.Sandboxes;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.role.DatabaseAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node has fetched and checked for one run.
 *
 * @param storage of the project's account, or without a key; empty where the code gets the node's own account
 * @param secrets the values of settings by their keys
 * @param sandboxes present if the code may run only in a sandbox
 * @param network present if that sandbox must have its own network
 * @param containers present for an image, whose layers are then on the node
 * @param project of the run; empty inside a role host
 */
public record Grant(
        Optional<StorageAccess> storage, Map<String, String> secrets, Optional<Sandboxes> sandboxes,
        List<DatabaseAccess> databases, RunIdentity identity, Optional<OwnNetwork> network, Optional<Containers> containers,
        String project) {

    public static final Grant NONE = new Grant(Optional.empty(), Map.of(), Optional.empty(), List.of());

    public Grant {
        secrets = Map.copyOf(secrets);
        databases = List.copyOf(databases);
    }

    public Grant(
            Optional<StorageAccess> storage, Map<String, String> secrets, Optional<Sandboxes> sandboxes,
            List<DatabaseAccess> databases) {
        this(storage, secrets, sandboxes, databases, RunIdentity.NONE, Optional.empty(), Optional.empty(), "");
    }

    public Grant with(List<DatabaseAccess> others) {
        return new Grant(storage, secrets, sandboxes, others, identity, network, containers, project);
    }

    public Grant inProject(String name) {
        return new Grant(storage, secrets, sandboxes, databases, identity, network, containers, name);
    }

    public Grant with(RunIdentity other) {
        return new Grant(storage, secrets, sandboxes, databases, other, network, containers, project);
    }

    public Grant with(OwnNetwork own) {
        return new Grant(storage, secrets, sandboxes, databases, identity, Optional.of(own), containers, project);
    }

    /** A container has the roots for its databases at another path than the node. */
    public Grant with(Containers ofNode) {
        List<DatabaseAccess> inside = databases.stream().map(one -> one.withRootsAt(ContainerFiles.TRUST.bundle())).toList();
        return new Grant(storage, secrets, sandboxes, inside, identity, network, Optional.of(ofNode), project);
    }

    /** The secrets, and the passwords of the databases. */
    public List<String> secretValues() {
        return Stream.concat(secrets.values().stream(), databases.stream().flatMap(one -> one.passwordForms().stream())).toList();
    }

    /** Hides the secrets, and those of its identity. */
    public Mask mask() {
        return Mask.of(secretValues()).and(Mask.of(identity.secrets()));
    }

    /** The same without the secret of its pass, which is new for each run and which a running process never gets. */
    public Mask maskWithoutPass() {
        return Mask.of(secretValues()).and(Mask.of(identity.roleSecret().stream().toList()));
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "Grant[" + storage + ", " + secrets.keySet() + "]";
    }
}
