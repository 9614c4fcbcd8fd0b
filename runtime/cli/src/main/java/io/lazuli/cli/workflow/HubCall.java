package io.lazuli.cli.workflow;

import io.lazuli.api.Name;
import io.lazuli.api.Resource;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.workflow.HubApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A command on the hub that its options choose. */
abstract class HubCall extends AccountCall {

    @Option(names = "--hub", paramLabel = "HUB", description = "The hub (default: " + HubApi.DEFAULT_HUB + ").")
    private String givenHub;

    @Option(names = "--deployment", paramLabel = "NAME", description = "The hub of this deployment.")
    private String deployment;

    /** The hub of a deployment is in the account of its project. A removed one may have left a hub in the chosen project. */
    @Override
    final AdminClient inProjectOfHub() {
        if (deployment == null || chosenHub().isEmpty() || !deployment.matches(Name.DEPLOYMENT.pattern())) {
            return cloud();
        }
        try {
            String project = cloud().call(DeploymentApi.SHOW, new OfDeployment(deployment)).project();
            return project == null && !cloud().mayBeInOtherProject() ? cloud()
                    : cloud().inProject(Optional.of(Objects.requireNonNullElse(project, Resource.DEFAULT_PROJECT)));
        } catch (AdminException e) {
            if (e.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return cloud();
        }
    }

    final String hub() {
        return chosenHub().orElse(HubApi.DEFAULT_HUB);
    }

    final Optional<String> chosenHub() {
        if (deployment != null && (givenHub != null || givenAccount != null)) {
            throw new CliException("--deployment cannot be given with --hub or --account");
        }
        return Optional.ofNullable(deployment == null ? givenHub : HubApi.OF_DEPLOYMENT + deployment).map(HubCall::checked);
    }

    /** Some texts would change the path of the request. The node checks the rest. */
    static String checked(String hub) {
        if (hub.isEmpty() || hub.startsWith(".")) {
            throw new CliException("the name of a hub has 3 to 45 letters and digits, unlike '" + hub + "'");
        }
        return hub;
    }
}
