package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.GlobalOptions;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries out a {@link SetupConf} around a deploy: {@link #begin}, the deploy, {@link #grant}, the first start, {@link #finish}.
 * Each step can be repeated. An empty group marks a sample's setup from before its deployment exists until the last step, so the
 * next deploy can tell what was never given from what an operator has taken away.
 */
final class Setup {

    private static final String MARK_PREFIX = "Marks a setup that the next deploy finishes, in project/";

    private final AdminClient cloud;
    private final Console console;
    private final String deployment;
    private final String project;
    private final AccessApi.Identity caller;
    private final boolean exists;
    private final boolean sample;
    private final boolean declined;
    /** Whether this command gives what is asked. Otherwise it only tells. */
    private final boolean due;
    private final List<AccessApi.NewGrant> grants;
    private final Optional<OwnersGroup> owners;
    private final List<String> madeGroups = new ArrayList<>();
    private String digest = "";
    private boolean madeProject;
    private boolean granted;

    /** Reads what the cloud has, and changes nothing. */
    Setup(CloudCommand command, GlobalOptions global, SetupOptions options, SetupConf asked, String deployment, boolean sample) {
        this.cloud = command.adminOfCloud();
        this.console = command.console();
        this.deployment = deployment;
        this.sample = sample;
        this.declined = options.declines();
        this.caller = patiently(() -> cloud.call(AccessApi.WHOAMI));
        Optional<String> home = Lookup.find(cloud, DeploymentApi.SHOW, new OfDeployment(deployment))
                .filter(found -> !found.removing()).map(Deployment::projectOrDefault);
        this.exists = home.isPresent();
        this.project = home.or(global::project).or(() -> Optional.ofNullable(caller.project()).filter(name -> !name.isEmpty()))
                .orElse(Resource.DEFAULT_PROJECT);
        global.givenProject().filter(given -> !given.equals(project)).ifPresent(given -> {
            throw new CliException("deployment '" + deployment + "' belongs to project '" + project + "', not to '" + given
                    + "'");
        });
        this.due = options.consents() || (sample && !options.declines() && (!exists || (ownsCloud() && isMarked())));
        this.grants = asked.grantsOf(deployment, project);
        this.owners = asked.ownersGroup()
                ? Optional.of(OwnersGroup.read(cloud, deployment, project, options.owner(), ownsCloud())) : Optional.empty();
    }

    /** Comes before the deploy. What it refuses, it refuses before its first change. */
    void begin() {
        if (!due) {
            if (ownsCloud() && (declined || !exists)) {
                removeMark();
            }
            tellWhatIsMissing();
            return;
        }
        List<ProjectApi.Project> projects = patiently(() -> cloud.call(ProjectApi.LIST)).projects();
        Optional<Long> projectCreatedAtMillis = projects.stream().filter(found -> found.name().equals(project)).findFirst()
                .map(ProjectApi.Project::createdAtMillis);
        boolean projectExists = projectCreatedAtMillis.isPresent();
        if (!ownsCloud()) {
            throw new CliException("only an owner of the cloud can set up " + deployment + ", and " + caller.principal()
                    + " is none. Nothing was changed. Let an owner run this command."
                    + (projectExists || exists ? "" : " An owner can also create the project: lazuli project create " + project)
                    + "\nOr deploy it " + (sample ? "with --no-setup" : "without --setup") + ", and let an owner then run:"
                    + commands());
        }
        projects.stream().filter(other -> !other.name().equals(project) && other.removedDeployments().contains(deployment))
                .findFirst().ifPresent(other -> {
                    throw new CliException("project '" + other.name() + "' keeps the name '" + deployment
                            + "'; choose another --name, or free it with 'lazuli rm " + deployment + " --purge'");
                });
        owners.ifPresent(group -> group.refuseAccidents(cloud, projectCreatedAtMillis.orElse(Long.MAX_VALUE)));
        if (!projectExists) {
            createProject();
        }
        if (sample && !exists) {
            removeMark();
            createGroup(mark(), MARK_PREFIX + project);
        }
        owners.filter(group -> group.found().isEmpty()).ifPresent(group -> createGroup(group.name(), group.description()));
    }

    /** Names the package that the rights are for. That of a build is known only after {@link #begin}. */
    void expect(String packageDigest) {
        digest = packageDigest;
    }

    /** The cloud has refused the deploy. The project stays, since other commands may use it by now. */
    void abandon() {
        madeGroups.forEach(group -> Lookup.find(cloud, UserApi.REMOVE_GROUP, new UserApi.OfName(group)));
    }

    /**
     * Comes as soon as the deployment has its identity, while its first instances start. The rights are meant for this package,
     * so they wait while another one runs. Returns whether they are given.
     */
    boolean grant() {
        if (due && !runsOtherPackage()) {
            for (AccessApi.NewGrant grant : missingGrants()) {
                warn(patiently(() -> cloud.call(AccessApi.ADD_GRANT, new AccessApi.AddGrant(grant))).warnings());
                console.note("Gave " + deployment + " " + SetupConf.meaning(grant) + ".");
            }
            granted = true;
        }
        return granted;
    }

    private boolean runsOtherPackage() {
        UpdateApi.History history = patiently(() -> cloud.call(UpdateApi.HISTORY, new OfDeployment(deployment)));
        return history.versions().stream()
                .anyMatch(version -> version.version() == history.current() && !version.packageDigest().equals(digest));
    }

    /** The deployment has not started. */
    void interrupt() {
        if (due) {
            console.note("The setup of " + deployment + " is not finished. Run this command again when the cause is mended.");
        }
    }

    /** Comes last, so that a failed start cannot hide the invitation. Returns the outcome for {@code --json}. */
    ObjectNode finish(Console told) {
        boolean done = granted || grant();
        if (due && !done) {
            console.note(deployment + " still runs another package, and gets nothing yet. When this one runs, give this command "
                    + "again with --setup.");
        }
        ObjectNode outcome = JsonNodeFactory.instance.objectNode().put("done", done).put("projectCreated", madeProject);
        owners.ifPresent(group -> {
            outcome.put("group", group.name());
            Optional<String> newcomer = group.newcomer().filter(any -> done);
            if (newcomer.isPresent()) {
                admit(group, newcomer.get(), told, outcome.put("owner", newcomer.get()));
                return;
            }
            if (done) {
                told.print(Console.plain("The members of " + group.name() + " own it: " + String.join(", ", group.members())
                        + "."));
            }
            group.stillInvited(cloud).ifPresent(this::offerNewLink);
        });
        try {
            if (done) {
                removeMark();
            }
        } catch (AdminException | CliException e) {
            // The invitation must be printed in any case.
            warn(List.of("the group " + mark() + " is left until the next deploy: " + e.getMessage()));
        }
        return outcome;
    }

    private void admit(OwnersGroup group, String user, Console told, ObjectNode outcome) {
        Optional<UserApi.Invited> invitation = group.admit(cloud, user);
        told.print(Console.plain(user + " owns it, as a member of the group " + group.name() + "."));
        if (invitation.isPresent()) {
            UserApi.Invited invited = invitation.get();
            outcome.put("invitation", invited.link()).put("invitationExpiresAtMillis", invited.linkExpiresAtMillis());
            warn(invited.warnings());
            // Beside JSON this would be standard error, which often goes into a log.
            if (told == console) {
                told.print(Console.plain("This link sets the password of " + user + ". It works once, until "
                        + ServiceCall.time(invited.linkExpiresAtMillis()) + ", and is not shown again:\n" + invited.link()));
            }
        } else if (OwnersGroup.isInvited(cloud, user)) {
            offerNewLink(user);
        }
    }

    private void offerNewLink(String user) {
        console.note(user + " has not accepted the invitation yet. 'lazuli user reset " + user + "' prints a new link.");
    }

    /** Others than owners of the cloud cannot see what it has, and are told only at the first deploy. */
    private void tellWhatIsMissing() {
        if (exists && !ownsCloud()) {
            return;
        }
        List<String> missing = Stream.concat((exists ? missingGrants() : grants).stream().map(SetupConf::meaning),
                owners.filter(group -> group.newcomer().isPresent()).stream().map(group -> "a member of the group " + group.name()
                        + group.named().map(user -> ", namely " + user).orElse(""))).toList();
        if (!missing.isEmpty()) {
            console.note(deployment + " asks for this, and does not get it now:" + indented(missing.stream()) + (ownsCloud()
                    ? "\nThe same command with --setup gives it."
                    : "\nAn owner of the cloud gives it by the same command with --setup, or by these:" + commands()));
        }
        owners.filter(group -> !exists && !group.members().isEmpty()).ifPresent(group -> warn(List.of(
                "the group " + group.name() + " exists, so " + deployment + " may take its members for its owners")));
    }

    private List<AccessApi.NewGrant> missingGrants() {
        List<AccessApi.NewGrant> held = patiently(() -> cloud.call(AccessApi.GRANTS,
                new AccessApi.ListGrants("deployment/" + deployment, null))).grants().stream()
                .map(grant -> new AccessApi.NewGrant(grant.principal(), grant.role(), grant.scope())).toList();
        return grants.stream().filter(grant -> !held.contains(grant)).toList();
    }

    private String commands() {
        return indented(Stream.concat(
                grants.stream().map(grant -> "lazuli grant " + grant.principal() + " " + grant.role() + " --scope "
                        + grant.scope()),
                owners.stream().flatMap(group -> group.commands().stream())));
    }

    private static String indented(Stream<String> lines) {
        return lines.map(line -> "\n  " + line).collect(Collectors.joining());
    }

    private void createProject() {
        try {
            ProjectApi.Changed made =
                    cloud.patient().call(ProjectApi.CREATE,
                            new ProjectApi.Create(project, null, true, null, null, null, null, null, null, null, null));
            madeProject = true;
            console.note("Created the project " + project + ", with the account " + made.project().account() + " and a sandbox.");
            if (made.project().network()) {
                console.note("It has its own network. A mail server or a webhook on a node's machine needs 'lazuli network open "
                        + project + " ADDRESS:PORT'.");
            }
            warn(made.warnings());
        } catch (AdminException e) {
            console.note("The project " + project + " could not be created. Run 'lazuli project create " + project
                    + "' with the options that it needs, and then this command again.");
            throw e;
        }
    }

    private void createGroup(String name, String description) {
        cloud.callPatiently(UserApi.CREATE_GROUP, new UserApi.CreateGroup(name, new UserApi.NewGroup(description)));
        madeGroups.add(name);
    }

    private String mark() {
        return deployment + ".setup";
    }

    private boolean isMarked() {
        return markDescription().equals(MARK_PREFIX + project);
    }

    /** Also one that an earlier deployment of this name has left. */
    private void removeMark() {
        if (markDescription().startsWith(MARK_PREFIX)) {
            Lookup.find(cloud, UserApi.REMOVE_GROUP, new UserApi.OfName(mark()));
        }
    }

    private String markDescription() {
        return Lookup.find(cloud, UserApi.GROUP, new UserApi.OfName(mark())).map(found -> found.group().description()).orElse("");
    }

    private boolean ownsCloud() {
        return caller.grants().stream()
                .anyMatch(grant -> grant.role().equals("owner") && grant.scope().equals(Resource.CLOUD.toString()));
    }

    private void warn(List<String> warnings) {
        warnings.forEach(warning -> console.note("lazuli: warning: " + warning));
    }
}
