package io.lazuli.spec.role;

import io.lazuli.role.delivery.QueueOptions;
import java.util.List;
import java.util.function.Function;

/**
 * What a package can say of a role from the format level {@code WEB_ROLES} on.
 *
 * @param command the program and its arguments, with isolation {@code process}; else empty. For an image it replaces
 *     the image's command, unless it is empty
 * @param healthPath what a web instance is asked for; empty if it is healthy while its port accepts connections
 * @param startTimeoutMillis how long a run may take to become Ready; 0 for the node's default
 * @param heartbeatTimeoutMillis how long a Ready instance may go without a heartbeat; 0 if it need not give any
 * @param routes of a web role, beside its default names
 * @param ownHeap whether the role's host has the role's {@code memory} as its heap, and not the sum of all roles
 * @param maxUnavailable how many instances an update stops at once; 0 if the package does not say
 * @param beforeUpdate the job's position in {@code before-update}, from 1; 0 if it is not listed there
 * @param maxSteps how many steps one instance of a workflow role runs at once; 0 for other kinds
 * @param databases the same for all roles of a version
 * @param holdsOnException whether an exception from the code of a workflow holds it, and does not fail it
 * @param ownActorSystem whether each run has an actor system of its own, with the package's libraries and settings
 * @param rejectsChangedValues whether an event or state that would come back changed is rejected, and not stored with a warning
 */
public record RoleOptions(
        List<String> command, String healthPath, long startTimeoutMillis, long heartbeatTimeoutMillis, List<Route> routes,
        boolean ownHeap, int maxUnavailable, int beforeUpdate, JobOptions job, QueueOptions queue, EntityOptions entity,
        int maxSteps, WebOptions web, Sizing sizing, List<DatabaseRef> databases, IdentityOptions identity,
        boolean holdsOnException, NetworkOptions network, VolumeOptions volumes, ImageOptions image, boolean ownActorSystem,
        boolean rejectsChangedValues) {

    /** Of all roles of a package that uses none of this. Nodes of earlier versions can run those. */
    public static final RoleOptions NONE = new RoleOptions(List.of(), "", 0, 0, List.of(), false);

    public RoleOptions {
        command = List.copyOf(command);
        routes = List.copyOf(routes);
        // A node of an earlier version sends none.
        job = job == null ? JobOptions.DEFAULT : job;
        queue = queue == null ? QueueOptions.NONE : queue;
        entity = entity == null ? EntityOptions.DEFAULT : entity;
        web = web == null ? WebOptions.NONE : web;
        sizing = sizing == null ? Sizing.NONE : sizing;
        databases = databases == null ? List.of() : List.copyOf(databases);
        identity = identity == null ? IdentityOptions.NONE : identity;
        network = network == null ? NetworkOptions.NONE : network;
        volumes = volumes == null ? VolumeOptions.NONE : volumes;
        image = image == null ? ImageOptions.NONE : image;
    }

    public RoleOptions(
            List<String> command, String healthPath, long startTimeoutMillis, long heartbeatTimeoutMillis, List<Route> routes,
            boolean ownHeap, int maxUnavailable, int beforeUpdate, JobOptions job) {
        this(command, healthPath, startTimeoutMillis, heartbeatTimeoutMillis, routes, ownHeap, maxUnavailable, beforeUpdate, job,
                QueueOptions.NONE, EntityOptions.DEFAULT, 0, WebOptions.NONE, Sizing.NONE, List.of(), IdentityOptions.NONE,
                false, NetworkOptions.NONE, VolumeOptions.NONE, ImageOptions.NONE, false, false);
    }

    public RoleOptions(
            List<String> command, String healthPath, long startTimeoutMillis, long heartbeatTimeoutMillis, List<Route> routes,
            boolean ownHeap) {
        this(command, healthPath, startTimeoutMillis, heartbeatTimeoutMillis, routes, ownHeap, 0, 0, JobOptions.DEFAULT);
    }

    /** @param sent null if the sender is of a version without options */
    public static RoleOptions orNone(RoleOptions sent) {
        return sent == null ? NONE : sent;
    }

    /** A copy with one other component, as {@link Components#with} makes it. */
    public RoleOptions with(String path, Object value) {
        return Components.with(this, path, value);
    }

    public RoleOptions withRoutes(List<Route> others) {
        return with("routes", others);
    }

    public RoleOptions withCommand(List<String> other) {
        return with("command", other);
    }

    public RoleOptions withOwnHeap() {
        return with("ownHeap", true);
    }

    public RoleOptions withBeforeUpdate(int position) {
        return with("beforeUpdate", position);
    }

    public RoleOptions withDatabases(List<DatabaseRef> others) {
        return with("databases", others);
    }

    public RoleOptions withNetwork(NetworkOptions other) {
        return with("network", other);
    }

    /** @param routes gives those of an endpoint by its name */
    public RoleOptions withEndpointRoutes(Function<String, List<Route>> routes) {
        return network.endpoints().isEmpty() ? this : withNetwork(network.withEndpointRoutes(routes));
    }

    public RoleOptions withVolumes(VolumeOptions other) {
        return with("volumes", other);
    }

    public RoleOptions withImage(ImageOptions other) {
        return with("image", other);
    }

    /** Only gateways read the policy, so instances do not get it. */
    public RoleOptions withoutGatewayPolicy() {
        return web.policy().equals(GatewayPolicy.NONE) ? this : with("web.policy", GatewayPolicy.NONE);
    }

    public boolean hasImage() {
        return !image.digest().isEmpty();
    }

    /** Whether it has an image that follows the conventions of Docker, and not those of a package. */
    public boolean hasOwnImage() {
        return hasImage() && !image.holdsApplication();
    }

    /** Whether the role runs a command or an image, and not a class. */
    public boolean isProgram() {
        return hasImage() || !command.isEmpty();
    }

    public boolean hasSignIn() {
        return identity.signIn().isOn();
    }

    /** Whether the instances of a role of this kind listen behind the gateway. */
    public boolean servesHttp(RoleKind kind) {
        return kind == RoleKind.WEB || !entity.httpCommands().isEmpty();
    }

    /** Whether gateways bring its instances requests or connections. */
    public boolean listens(RoleKind kind) {
        return servesHttp(kind) || hasTcpPorts(kind);
    }

    /** Whether it declares ports, or offers all to its deployment. */
    public boolean hasTcpPorts(RoleKind kind) {
        return network.hasPorts() || (image.anyPort() && kind != RoleKind.JOB);
    }

    /** Whether an instance serves until its successor is Ready. */
    public boolean overlaps(RoleKind kind) {
        return (kind.overlaps() || hasTcpPorts(kind)) && !volumes.forbidsOverlap();
    }
}
