package io.lazuli.cli.workflow;

import io.lazuli.api.Name;
import io.lazuli.api.Resource;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.workflow.HubApi;
import io.lazuli.cli.account.OwnAccount;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** A command on the hubs of one account. It is no {@link ServiceCall}, because its help lists {@code --account} first. */
abstract class AccountCall extends CloudCommand {

    /** Longer than a node waits for a hub that moves. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final int MAX_NAMED_HUBS = 8;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "The storage account (default: the project's own).")
    String givenAccount;

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    private AdminClient cloud;
    private String ownAccount;

    abstract void run();

    @Override
    public final Integer call() {
        try {
            run();
            return 0;
        } catch (AdminException e) {
            throw e.code().equals("HubNotFound") && !json ? new CliException(e.getMessage() + "; " + otherHubs())
                    : ServiceCall.explained(e, subject());
        }
    }

    /** What a node of an earlier version may not know. */
    String subject() {
        return "workflows";
    }

    final AdminClient cloud() {
        if (cloud == null) {
            cloud = admin().impatient(PATIENCE);
        }
        return cloud;
    }

    final String account() {
        if (givenAccount == null && ownAccount == null) {
            ownAccount = OwnAccount.name(inProjectOfHub());
        }
        return givenAccount == null ? ownAccount : givenAccount;
    }

    AdminClient inProjectOfHub() {
        return cloud();
    }

    /** The hub of a deployment is in the account of its project. A removed one may have left a hub in the chosen project. */
    final AdminClient inProjectOf(String deployment) {
        if (deployment == null || !deployment.matches(Name.DEPLOYMENT.pattern())) {
            return cloud();
        }
        try {
            String project = cloud().call(DeploymentApi.SHOW, new OfDeployment(deployment)).project();
            return project == null && !cloud().mayBeInOtherProject() ? cloud()
                    : cloud().inProject(Optional.of(Objects.requireNonNullElse(project, Resource.DEFAULT_PROJECT)));
        } catch (AdminException e) {
            // Rights on the account are enough for its hubs.
            if (e.status() != HttpURLConnection.HTTP_NOT_FOUND && e.status() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return cloud();
        }
    }

    /** Prints the reply, or else one line that may have users' text. */
    final <R> void tell(Reply<R> reply, Function<R, String> line) {
        print(reply, json, line.andThen(Console::plain));
    }

    private String otherHubs() {
        List<String> names = cloud().call(HubApi.NAMES, new HubApi.ListNames(account())).names();
        return names.isEmpty() ? "'lazuli workflow hub create' makes one" : "choose one with " + names.stream()
                .limit(MAX_NAMED_HUBS).map(name -> name.startsWith(HubApi.OF_DEPLOYMENT)
                        ? "--deployment " + name.substring(HubApi.OF_DEPLOYMENT.length()) : "--hub " + name)
                .collect(Collectors.joining(", ")) + (names.size() > MAX_NAMED_HUBS ? ", ..." : "");
    }
}
