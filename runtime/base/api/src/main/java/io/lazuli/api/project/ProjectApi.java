package io.lazuli.api.project;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Target;
import java.util.List;

/** Projects, and what they own. A quota of 0 is none. */
public final class ProjectApi {

    public static final Endpoint<Empty, Projects> LIST = Endpoint.get(
            "/projects", Permission.READ, Empty.class, Projects.class,
            "Lists the projects in which the caller sees something").on(Target.ANY);
    public static final Endpoint<OfProject, Project> SHOW = Endpoint.get(
            "/projects/{project}", Permission.READ, OfProject.class, Project.class, "Shows a project").on(Target.PROJECT);
    public static final Endpoint<Create, Changed> CREATE = Endpoint.put(
            "/projects/{project}", Permission.OWN, Create.class, Changed.class,
            "Makes a project and its storage account").answering(201);
    public static final Endpoint<Change, Changed> CHANGE = Endpoint.post(
            "/projects/{project}/settings", Permission.OWN, Change.class, Changed.class,
            "Changes the sandbox, the network and the quotas that the query names");
    public static final Endpoint<Remove, Empty> REMOVE = Endpoint.delete(
            "/projects/{project}", Permission.OWN, Remove.class, Empty.class,
            "Removes a project that owns nothing else, with its storage account, secrets and grants").on(Target.PROJECT);
    public static final Endpoint<OfWildcard, Changed> GRANT_WILDCARD = Endpoint.put(
            "/projects/{project}/wildcards/{domain}", Permission.OWN, OfWildcard.class, Changed.class,
            "Lets a project have routes on *.DOMAIN, and keeps other projects from routes below that domain");
    public static final Endpoint<OfWildcard, Changed> REVOKE_WILDCARD = Endpoint.delete(
            "/projects/{project}/wildcards/{domain}", Permission.OWN, OfWildcard.class, Changed.class,
            "Takes a wildcard from a project whose deployments have no route on it");
    public static final Endpoint<MoveDeployment, Moved> MOVE_DEPLOYMENT = Endpoint.post(
            "/deployments/{name}/move", Permission.OWN, MoveDeployment.class, Moved.class,
            "Moves a deployment to another project; the caller must own both").on(Target.DEPLOYMENT);
    public static final Endpoint<MoveAccount, Moved> MOVE_ACCOUNT = Endpoint.post(
            "/accounts/{account}/move", Permission.OWN, MoveAccount.class, Moved.class,
            "Moves a storage account to another project; the caller must own both").on(Target.ACCOUNT);

    /** The bytes of a quota must fit into a long. */
    static final long MAX_STORAGE_MIB = Long.MAX_VALUE >> 20;

    private ProjectApi() {}

    public record OfProject(@InPath @Named(Name.PROJECT) String project) {}

    public record Create(
            @InPath @Named(Name.PROJECT) String project,
            @InQuery("Its storage account; by default the project's name without hyphens") @Named(Name.ACCOUNT) String account,
            @InQuery(value = "Whether its code runs in a sandbox", fallback = "true") Boolean sandbox,
            @InQuery(fallback = "0") @Range Integer maxInstances,
            @InQuery(fallback = "0") @Range Long maxMemoryMib,
            @InQuery("Whether it has its own network; by default it has where the cloud can") Boolean network,
            @InQuery(value = "The sizes of all its volumes together", fallback = "0") @Range Long maxVolumesMib,
            @InQuery(fallback = "0") @Range Integer maxDatabases,
            @InQuery(value = "All its databases together", fallback = "0") @Range(max = MAX_STORAGE_MIB) Long maxDatabasesMib,
            @InQuery(value = "All its images together", fallback = "0") @Range(max = MAX_STORAGE_MIB) Long maxImagesMib,
            @InQuery(value = "All its snapshots together", fallback = "0") @Range(max = MAX_STORAGE_MIB) Long maxSnapshotsMib) {}

    /** What is null stays as it is. */
    public record Change(
            @InPath @Named(Name.PROJECT) String project,
            @InQuery("A change restarts all instances of the project") Boolean sandbox,
            @InQuery("0 removes the quota") @Range Integer maxInstances,
            @InQuery("0 removes the quota") @Range Long maxMemoryMib,
            @InQuery("Its own network, which brings the sandbox; a change restarts all its instances") Boolean network,
            @InQuery("0 removes the quota") @Range Long maxVolumesMib,
            @InQuery("0 removes the quota") @Range Integer maxDatabases,
            @InQuery("0 removes the quota") @Range(max = MAX_STORAGE_MIB) Long maxDatabasesMib,
            @InQuery("0 removes the quota") @Range(max = MAX_STORAGE_MIB) Long maxImagesMib,
            @InQuery("0 removes the quota") @Range(max = MAX_STORAGE_MIB) Long maxSnapshotsMib) {}

    public record Remove(
            @InPath @Named(Name.PROJECT) String project,
            @InQuery(value = "Whether the project's own account may still have data", fallback = "false") Boolean deleteData) {}

    /** @param domain {@code example.org} or {@code *.example.org} */
    public record OfWildcard(@InPath @Named(Name.PROJECT) String project, @InPath String domain) {}

    public record MoveDeployment(
            @InPath @Named(Name.DEPLOYMENT) String name, @InQuery("The project that gets it") @Named(Name.PROJECT) String to) {}

    public record MoveAccount(
            @InPath @Named(Name.ACCOUNT) String account, @InQuery("The project that gets it") @Named(Name.PROJECT) String to) {}

    /** Sorted by name. */
    public record Projects(List<Project> projects) {}

    /**
     * Its lists are sorted, and name only what the caller sees.
     *
     * @param account the one that its roles get
     * @param createdAtMillis 0 for the default project
     * @param removedDeployments whose names it keeps until they are purged; those of the default project are not listed
     * @param instances null for a caller who sees only single resources of the project; so is {@code memoryMib}
     * @param network whether it has its own
     * @param volumesMib the sizes of its volumes; null like {@code instances}, and if it has neither volumes nor such a quota
     * @param wildcards that are granted to it; null like {@code instances}, and if it has none
     * @param databaseCount null like {@code instances}, and without such a quota; so are the three sizes that follow
     */
    public record Project(
            String name, String account, boolean sandbox, long createdAtMillis, List<String> deployments,
            List<String> removedDeployments, List<String> accounts, List<String> databases, @Omittable Quota instances,
            @Omittable Quota memoryMib, boolean network, @Omittable Quota volumesMib, @Omittable List<String> wildcards,
            @Omittable Quota databaseCount, @Omittable Quota databasesMib, @Omittable Quota imagesMib,
            @Omittable Quota snapshotsMib) {}

    /** @param limit 0 for none */
    public record Quota(long used, long limit) {}

    /** @param warnings lines for people */
    public record Changed(Project project, List<String> warnings) {}

    /** @param from equals {@code to} if it was there already */
    public record Moved(String from, String to, List<String> warnings) {}
}
