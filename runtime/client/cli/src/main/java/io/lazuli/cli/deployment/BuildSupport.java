package io.lazuli.cli.deployment;

import io.lazuli.api.build.BuildApi;
import io.lazuli.api.fabric.BuildConfig;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.FormatLevel;
import java.net.HttpURLConnection;
import java.util.function.Function;

/** Asks the cloud whether it builds, and what a deployment remembers of that. */
public final class BuildSupport {

    private final CloudCommand command;
    private final boolean mayBeOffline;
    private Boolean supported;
    private boolean foundDeployment;

    /** @param mayBeOffline whether a cloud that does not answer counts as a new and empty one */
    public BuildSupport(CloudCommand command, boolean mayBeOffline) {
        this.command = command;
        this.mayBeOffline = mayBeOffline;
    }

    boolean isSupported() {
        if (supported == null) {
            supported = ask(admin -> admin.call(BuildApi.LIST_ALL).supported(), false, true);
        }
        return supported;
    }

    void require() {
        if (!isSupported()) {
            throw new CliException("the cloud's version of Lazuli knows neither builds nor --heroku; upgrade all nodes first");
        }
    }

    /** A node of an earlier release would build the file once, and forget it. */
    void requireNamedDockerfiles() {
        if (!ask(admin -> CloudLevel.hasReached(admin, FormatLevel.RECIPES), false, true)) {
            throw CloudLevel.tooLow(FormatLevel.RECIPES, "--dockerfile");
        }
    }

    public BuildConfig remembered(String deployment) {
        ConfigApi.Config config = ask(admin -> admin.call(ConfigApi.SHOW, new OfDeployment(deployment)), null, null);
        foundDeployment = config != null;
        return config == null || config.build() == null ? BuildConfig.NONE : config.build();
    }

    /** Whether {@link #remembered} has found that the deployment exists. */
    boolean hasFoundDeployment() {
        return foundDeployment;
    }

    /** It names no project, because a setup may have yet to create that. The deploy meets and explains a lack of rights. */
    private <R> R ask(Function<AdminClient, R> request, R ifAbsent, R ifUnknown) {
        try {
            AdminClient admin = command.adminOfCloud();
            return mayBeOffline ? request.apply(admin) : Patience.ifReachable(() -> request.apply(admin));
        } catch (AdminException | CliException e) {
            int status = e instanceof AdminException refusal ? refusal.status() : 0;
            if (status == HttpURLConnection.HTTP_NOT_FOUND) {
                return ifAbsent;
            }
            if (mayBeOffline || status == HttpURLConnection.HTTP_FORBIDDEN) {
                return ifUnknown;
            }
            throw e;
        }
    }
}
