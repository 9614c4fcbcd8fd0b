package io.lazuli.cli.overview;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.JobApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.Reply;
import java.util.List;
import java.util.Optional;

/**
 * All that {@code lazuli info} knows of a deployment, and its JSON. A part that could not be read is null or left out of its
 * list, and {@code unchecked} says why.
 */
record DeploymentInfo(
        DeploymentState state, Reply<Deployment> deployment, Reply<UpdateApi.History> history, List<Reply<Instance>> instances,
        List<Reply<Instance>> stagedInstances, List<Reply<VolumeApi.Summary>> volumes,
        List<Reply<DatabaseApi.Database>> databases, List<Reply<JobApi.Job>> jobs, List<Reply<JobApi.Run>> runs,
        List<Reply<Trouble>> troubles, List<String> unchecked) {

    /** It asks only the services that the deployment uses. */
    static DeploymentInfo read(PartialReader reader, Reply<Deployment> shown, long nowMillis) {
        Deployment deployment = shown.value();
        String name = deployment.name();
        Optional<Reply<UpdateApi.History>> history = reader.read("versions", UpdateApi.HISTORY, new OfDeployment(name));
        Optional<List<Reply<Instance>>> instances = readInstances(reader, name, null);
        List<Reply<Instance>> staged = history.map(reply -> reply.value().staged()).isEmpty() ? List.of()
                : readInstances(reader, name, true).orElse(List.of());
        List<Reply<VolumeApi.Summary>> volumes = deployment.roles().stream().allMatch(role -> role.volumes() == null) ? List.of()
                : reader.read("volumes", VolumeApi.LIST, new VolumeApi.ListVolumes(name))
                        .map(reply -> reply.elements(VolumeApi.Volumes::volumes, "volumes")).orElse(List.of());
        List<Reply<DatabaseApi.Database>> databases = databaseNames(deployment).stream().flatMap(database ->
                reader.read("database " + database, DatabaseApi.SHOW, new DatabaseApi.OfDatabase(database)).stream()).toList();
        Optional<Reply<JobApi.Jobs>> jobs = reader.read("jobs", JobApi.LIST, new OfDeployment(name));
        List<Reply<Trouble>> troubles = reader.readTroubles(name);
        DeploymentState state =
                DeploymentState.of(deployment, history.map(Reply::value), instances.map(Reply::values), nowMillis);
        return new DeploymentInfo(state, shown, history.orElse(null), instances.orElse(List.of()), staged, volumes, databases,
                jobs.map(reply -> reply.elements(JobApi.Jobs::jobs, "jobs")).orElse(List.of()),
                jobs.map(reply -> reply.elements(JobApi.Jobs::runs, "runs")).orElse(List.of()), troubles, reader.unchecked());
    }

    private static Optional<List<Reply<Instance>>> readInstances(PartialReader reader, String name, Boolean staged) {
        return reader.read("instances", DeploymentApi.INSTANCES, new DeploymentApi.ListInstances(name, staged))
                .map(reply -> reply.elements(DeploymentApi.Instances::instances, "instances"));
    }

    static List<String> databaseNames(Deployment deployment) {
        return deployment.roles().stream().filter(role -> role.databases() != null).flatMap(role -> role.databases().stream())
                .distinct().toList();
    }

    static boolean isJob(Deployment.Role role) {
        return role.kind().equals("job");
    }
}
