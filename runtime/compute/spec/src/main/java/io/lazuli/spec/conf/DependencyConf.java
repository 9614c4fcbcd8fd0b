package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads which roles wait for which, and puts the jobs among them into the order of {@code before-update}. */
final class DependencyConf {

    static final String DEPENDS_ON = "depends-on";
    static final String STARTS_AFTER = "starts-after";

    /** Their new version takes calls only after the jobs of its update. */
    private static final Set<RoleKind> CALLED_KINDS = Set.of(RoleKind.ACTOR, RoleKind.ENTITY, RoleKind.WORKFLOW);

    private final SettingsReader top;
    private final Map<String, RoleManifest> roles = new TreeMap<>();
    /** For each role, all that it waits for, also through others. A role comes after those. */
    private final Map<String, Set<String>> awaited = new LinkedHashMap<>();

    private DependencyConf(SettingsReader top, List<RoleManifest> all) {
        this.top = top;
        all.forEach(role -> roles.put(role.name(), role));
        all.stream().filter(role -> role.options().beforeUpdate() > 0)
                .sorted(Comparator.comparingInt(role -> role.options().beforeUpdate()))
                .forEach(job -> visit(job.name(), new ArrayList<>()));
        all.forEach(role -> visit(role.name(), new ArrayList<>()));
    }

    /** A job that a role waits for runs before each update, as if {@code before-update} listed it. */
    static List<RoleManifest> withAwaitedJobs(SettingsReader top, List<RoleManifest> all) {
        DependencyConf graph = new DependencyConf(top, all);
        List<String> jobs = graph.awaited.keySet().stream().filter(graph::runsBeforeUpdate).toList();
        jobs.forEach(graph::checkKinds);
        return all.stream().map(role -> role.withOptions(role.options().withBeforeUpdate(jobs.indexOf(role.name()) + 1)))
                .toList();
    }

    /** A role whose volumes a job migrates is stopped until all jobs have ended. So only a group may be awaited. */
    static void checkOwners(SettingsReader top, List<RoleManifest> all) {
        DependencyConf graph = new DependencyConf(top, all);
        List<RoleManifest> jobs = all.stream().filter(role -> role.options().beforeUpdate() > 0).toList();
        for (RoleManifest job : jobs) {
            String owner = job.options().volumes().inGroup() ? "" : job.options().volumes().ownerRole();
            jobs.stream().filter(other -> graph.awaited.get(other.name()).contains(owner)).findFirst().ifPresent(waiting -> {
                throw top.under("roles." + job.name()).wrong(VolumeConf.VOLUMES_OF, "stops role '" + owner + "' during an update,"
                        + " but job '" + waiting.name() + "' waits for that role; write \"\" for no volumes");
            });
        }
    }

    private void checkKinds(String job) {
        for (String name : awaited.get(job)) {
            if (CALLED_KINDS.contains(roles.get(name).kind())) {
                throw top.wrong("roles." + job, "this job runs before each update, and actors, entities and workflows"
                        + " start after that; let neither it nor its dependencies wait for role '" + name + "'");
            }
        }
    }

    private boolean runsBeforeUpdate(String name) {
        RoleManifest role = roles.get(name);
        return role.kind() == RoleKind.JOB
                && (role.options().beforeUpdate() > 0 || awaited.values().stream().anyMatch(names -> names.contains(name)));
    }

    private Set<String> visit(String name, List<String> path) {
        if (awaited.containsKey(name)) {
            return awaited.get(name);
        }
        path.add(name);
        Set<String> all = new HashSet<>();
        ImageOptions options = roles.get(name).options().image();
        for (String other : options.dependencies()) {
            String key = "roles." + name + "." + (options.dependsOn().contains(other) ? DEPENDS_ON : STARTS_AFTER);
            if (!roles.containsKey(other)) {
                throw top.wrong(key, "'" + other + "' is no role; the roles are " + String.join(", ", roles.keySet()));
            }
            if (path.contains(other)) {
                throw top.wrong(key, "none of these could start: "
                        + String.join(" -> ", path.subList(path.indexOf(other), path.size())) + " -> " + other);
            }
            all.add(other);
            all.addAll(visit(other, path));
        }
        path.removeLast();
        awaited.put(name, all);
        return all;
    }
}
