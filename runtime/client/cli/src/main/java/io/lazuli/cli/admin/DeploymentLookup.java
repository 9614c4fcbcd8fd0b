package io.lazuli.cli.admin;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.Spelling;
import java.util.List;
import java.util.Optional;

/** Finds the deployment, role or project that a person has named, and suggests the right name for a mistyped one. */
public final class DeploymentLookup {

    private DeploymentLookup() {}

    /** Fails as {@link AdminClient#ask} does. */
    public static Reply<Deployment> require(AdminClient admin, String name) {
        try {
            return admin.ask(DeploymentApi.SHOW, new OfDeployment(name));
        } catch (AdminException e) {
            throw e.code().equals("DeploymentNotFound") ? e.withMessage(e.getMessage() + hint(admin, name)) : e;
        }
    }

    private static String hint(AdminClient admin, String name) {
        try {
            Optional<String> meant = Spelling.nearest(
                    name, admin.call(DeploymentApi.LIST).deployments().stream().map(Deployment::name).toList());
            return meant.isPresent() ? Spelling.hint(meant) : "; 'lazuli apps' lists the deployments";
        } catch (AdminException | CliException notListed) {
            // The refusal of the name is the error to tell.
            return "";
        }
    }

    /** For what is only worth a note. It is empty after any failure, which the command's next request meets too. */
    public static Optional<Deployment> tryToFind(AdminClient admin, String name) {
        try {
            return Optional.of(admin.call(DeploymentApi.SHOW, new OfDeployment(name)));
        } catch (AdminException | CliException absentOrUnknown) {
            return Optional.empty();
        }
    }

    /** Fails with the names of its roles. */
    public static Deployment.Role requireRole(Deployment deployment, String role) {
        return deployment.roles().stream().filter(one -> one.name().equals(role)).findFirst()
                .orElseThrow(() -> new CliException(deployment.name() + " has no role '" + role + "'; it has "
                        + String.join(", ", deployment.roles().stream().map(Deployment.Role::name).toList())));
    }

    /** A list of a project that does not exist is merely empty. */
    public static void requireProject(AdminClient ofCloud, String project) {
        List<String> seen = ofCloud.call(ProjectApi.LIST).projects().stream().map(ProjectApi.Project::name).toList();
        if (!seen.contains(project)) {
            String hint = Spelling.hint(Spelling.nearest(project, seen));
            throw new CliException("you see no project '" + project + "'"
                    + (hint.isEmpty() ? "; 'lazuli project list' shows yours" : hint));
        }
    }
}
