package io.lazuli.host.code;

import io.lazuli.host.link.LinkClient;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.packages.RoleClassLoader;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.packing.input.StoredInput;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.support.entity.EntityClient;
import io.lazuli.support.json.Json;
import io.lazuli.support.workflow.WorkflowClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** How one run of role code reaches its journal, and the entities and workflows of its deployment. */
final class NodeAccess {

    /** The node ends calls in time. This is for a node that stands still. */
    private static final Duration CALL_GRACE = Duration.ofSeconds(1);

    private final CodeSpec spec;
    private final RoleClassLoader loader;
    private final LinkClient link;
    private final RoleJson json;
    private final EntityClient entities;
    /** Null until a role is named by its class. */
    private volatile List<RoleManifest> roles;

    NodeAccess(CodeSpec spec, RoleClassLoader loader, InstanceLog log) {
        this.spec = spec;
        this.loader = loader;
        this.link = new LinkClient(spec.place().link());
        this.json = new RoleJson(loader, (role, key) -> entities().ref(role, key));
        this.entities = new EntityClient(link, json, task -> Thread.ofVirtual().name(spec.instanceId()).start(() -> {
            Thread.currentThread().setContextClassLoader(loader);
            RoleOutput.to(log);
            task.run();
        }), CALL_GRACE);
    }

    static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    RoleClassLoader loader() {
        return loader;
    }

    LinkClient link() {
        return link;
    }

    Json json() {
        return json.get();
    }

    EntityClient entities() {
        return entities;
    }

    WorkflowClient workflows() {
        return new WorkflowClient(new LinkedHub(link), json);
    }

    /** @throws IllegalArgumentException unless exactly one role of the package has this class */
    String roleOf(Class<?> roleClass) {
        if (roles == null) {
            StoredInput stored = StoredInput.open();
            try (stored) {
                roles = RolePackage.describe(spec.jars().jar()).manifest().roles();
            } catch (IOException | InvalidPackageException e) {
                throw new IllegalStateException("cannot read the roles of this package", e);
            }
        }
        List<String> names =
                roles.stream().filter(role -> role.roleClass().equals(roleClass.getName())).map(RoleManifest::name).toList();
        if (names.size() != 1) {
            throw new IllegalArgumentException(roleClass.getName() + (names.isEmpty() ? " is the class of no role in service.conf"
                    : " is the class of the roles " + names + "; give the name of one in its place"));
        }
        return names.getFirst();
    }
}
