package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Name;
import io.lazuli.api.Permission;
import io.lazuli.api.build.BuildApi;
import io.lazuli.api.image.PullApi;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.fabric.api.BuildInputs;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.routes.BuildRequests;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.service.usage.Owner;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Checks the order for a build and the rights that it needs, and adds the build. */
record BuildOrders(BuildCatalog catalog, FabricService fabric, StoredProjects projects, QueueSettings settings,
        Supplier<Set<String>> sharing, String homeAccount, Clock clock) {

    private static final Pattern COMMIT = Pattern.compile("([0-9a-f]{7,64}(-dirty)?)?");
    private static final int MAX_PATH_CHARS = 1_024;

    /** For an order that has passed {@link #check}. It blocks. */
    BuildRecord start(String name, BuildApi.Order order, Call call) {
        BuildInputs inputs = Blocking.await(BuildRequests.open(fabric, call, name, order.settings(), order.unset()));
        ProjectEntry project = Blocking.await(projects.read()).getOpen(inputs.project());
        boolean operatesProject = call.caller().mayInProject(Permission.OPERATE, project.name());
        if (!order.registrySecret().isEmpty() && !operatesProject) {
            throw new ApiException(403, "Forbidden", "naming a secret needs the role operator on project/" + project.name());
        }
        String id = UUID.randomUUID().toString();
        BuildRecord.Baseline baseline = new BuildRecord.Baseline(inputs.tenure().number(), inputs.revision(),
                Blocking.await(fabric.nameState(name)).createdAtMillis().orElse(0L), project.sandbox(), project.network());
        BuildRecord.Origin origin = new BuildRecord.Origin(id, project.name(), name, call.caller().principal(),
                order.requestId().isEmpty() ? id : order.requestId(), order.commit(), clock.epochMillis(),
                maxRunning(project.quotas()), payer(name, inputs, project).toString(), baseline);
        BuildRecord build =
                catalog.add(origin, spec(order, inputs, operatesProject), inputs.highestBuild(), settings, sharing.get());
        dropIfRemoved(project, build);
        return build;
    }

    /** A name that nobody has is on no project's bill, so the project's own account pays for it. */
    private Owner payer(String name, BuildInputs inputs, ProjectEntry project) {
        return inputs.tenure().held() ? Owner.deployment(name)
                : Owner.account(project.account().isEmpty() ? homeAccount : project.account());
    }

    /** A build is no instance, since a project at its quota must be able to update. Such a project has one at a time. */
    private int maxRunning(Quotas quotas) {
        return quotas.maxInstances() > 0 || quotas.maxMemoryMib() > 0 ? 1 : settings.maxPerProject();
    }

    /** The removal of a project may have dropped its builds just before this one was added. */
    private void dropIfRemoved(ProjectEntry project, BuildRecord build) {
        if (Blocking.await(projects.read()).find(project.name()).filter(
                now -> now.phase() == ProjectEntry.Phase.OPEN && now.createdAtMillis() == project.createdAtMillis()).isEmpty()) {
            catalog.drop(other -> other.id().equals(build.id()));
            throw ApiException.busy("somebody is removing project '" + project.name() + "'");
        }
    }

    private static BuildSpec spec(BuildApi.Order order, BuildInputs inputs, boolean operatesProject) {
        Map<String, BuildSpec.Secret> secrets = new TreeMap<>();
        inputs.secrets().forEach((key, secret) -> secrets.put(key, new BuildSpec.Secret(secret.name(), secret.version())));
        List<BuildSpec.Target> targets = order.dockerfiles().stream()
                .map(one -> new BuildSpec.Target(one.name(), one.context(), one.file(), one.stage(), one.args())).toList();
        return new BuildSpec(inputs.command().orElse(""), targets, inputs.variables(), secrets, order.noCache(),
                order.registrySecret(), operatesProject);
    }

    /** @throws ApiException 400 */
    static void check(BuildApi.Order order) {
        if (!order.requestId().isEmpty()) {
            Name.REQUEST.checked(order.requestId());
        }
        if (!order.registrySecret().isEmpty()) {
            SecretApi.checkedName(order.registrySecret().replace(PullApi.FOR_SEVERAL_REGISTRIES, ""));
        }
        if (!COMMIT.matcher(order.commit()).matches()) {
            throw ApiException.invalid("'commit' has 7 to 64 hexadecimal digits in lower case, and may end with -dirty");
        }
        List<BuildApi.Dockerfile> targets = order.dockerfiles();
        if (targets.size() > BuildApi.MAX_TARGETS
                || targets.stream().filter(Objects::nonNull).map(BuildApi.Dockerfile::name).distinct().count() < targets.size()) {
            throw ApiException.invalid("'dockerfiles' has at most " + BuildApi.MAX_TARGETS + " entries, with different names");
        }
        targets.forEach(BuildOrders::check);
    }

    private static void check(BuildApi.Dockerfile target) {
        Name.ROLE.checked(target.name());
        if (!isInside(target.context()) || !isInside(target.file())) {
            throw ApiException.invalid("'context' and 'file' of '" + target.name() + "' must be paths within the source");
        }
        target.args().forEach((key, value) -> {
            if (!key.matches("[^=\\s\\p{Cc}]+") || value == null || value.contains("\0")) {
                throw ApiException.invalid("'args' of '" + target.name() + "' has names without '=' or spaces, and their texts");
            }
        });
    }

    private static boolean isInside(String path) {
        return path.length() <= MAX_PATH_CHARS && path.matches("(?!/)\\P{Cc}+") && !List.of(path.split("/")).contains("..");
    }
}
