package io.lazuli.fabric.api;

import io.lazuli.fabric.controller.ComputeNode;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the fabric's tests are made of. */
public final class Samples {

    public static final String DIGEST = "ab".repeat(32);
    public static final String OTHER_DIGEST = "cd".repeat(32);

    /** With time-outs that no machine is slow enough for: what is asked in these tests is answered. */
    public static FabricSettings settings() {
        return new FabricSettings(
                3, 50, 8 << 10, 4, Duration.ofMinutes(10), Duration.ofMinutes(10), Duration.ofMinutes(10), Duration.ZERO,
                Duration.ofMillis(5), Duration.ofMillis(200), Duration.ofSeconds(60), Duration.ofMinutes(10), "", GatewayMaxima.NONE);
    }

    public static RoleSpec role(String name, int instances) {
        return new RoleSpec(name, RoleKind.WORKER, "sample.Worker", Isolation.SERVICE, 128, 30_000, Map.of("queue", "lines"), instances);
    }

    /** As its {@code service.conf} would give it; for example {@code kind = web, scale { max = 3 }}. */
    public static RoleSpec ruledRole(String name, int instances, String conf) {
        try {
            RoleManifest role = new PackageDescription("roles." + name + " { class = a.Role, " + conf + " }", Optional.empty(), false)
                    .manifest(Map.of()).roles().getFirst();
            return new RoleSpec(name, role.kind(), role.roleClass(), role.isolation(), role.memoryMib(), role.stopTimeoutMillis(),
                    role.settings(), instances, role.options());
        } catch (InvalidPackageException e) {
            throw new AssertionError(e);
        }
    }

    public static RoleSpec webRole(String name, int instances) {
        return new RoleSpec(name, RoleKind.WEB, "", Isolation.PROCESS, 128, 30_000, Map.of(), instances,
                new RoleOptions(List.of("python3", "app.py"), "/health", 60_000, 0, List.of(Route.parse("example.com/" + name)), true));
    }

    public static DeploymentState deployed(String name, String digest, RoleSpec... roles) {
        return DeploymentState.absent(name).apply(new DeploymentEvent.Deployed("request-1", digest, List.of(roles), 1_000));
    }

    public static DeploymentState deployed(String name, RoleSpec... roles) {
        return deployed(name, DIGEST, roles);
    }

    public static NodeId node(int number) {
        return new NodeId("node-" + number);
    }

    public static ComputeNode computeNode(int number, String faultDomain, int maxInstances) {
        return new ComputeNode(node(number), faultDomain, Presence.AVAILABLE, maxInstances);
    }

    public static ComputeNode computeNode(int number) {
        return computeNode(number, "domain-" + number, 64);
    }

    public static InstanceKey key(String text) {
        return InstanceKey.parse(text);
    }

    public static InstanceStatus status(String key, long generation, InstanceState state, long sinceMillis) {
        return new InstanceStatus(key(key), generation, state, 0, sinceMillis, "", 4_711);
    }

    public static NodeReport report(int node, long epoch, InstanceStatus... instances) {
        return new NodeReport(node(node), "domain-" + node, epoch, 64, List.of(instances));
    }

    private Samples() {}
}
