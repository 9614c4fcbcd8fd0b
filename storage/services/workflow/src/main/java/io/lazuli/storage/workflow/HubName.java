package io.lazuli.storage.workflow;

import io.lazuli.storage.workflow.WorkflowException.Reason;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names a hub in the cloud. Letter case does not count, so {@link #name} is in lower case. Only the hub of a deployment has a
 * hyphen.
 */
public record HubName(String account, String name) {

    public static final String DEFAULT = "default";

    private static final String OF_DEPLOYMENT = "deployment-";
    private static final Pattern NAME = Pattern.compile("[a-z0-9]{3,45}|" + OF_DEPLOYMENT + "[a-z0-9][a-z0-9-]{0,62}");
    private static final int MAX_QUOTED_CHARS = 80;

    /** @throws WorkflowException if no hub can have that name */
    public HubName {
        name = name.toLowerCase(Locale.ROOT);
        if (!NAME.matcher(name).matches()) {
            throw new WorkflowException(Reason.INVALID, "the name of a hub has 3 to 45 letters and digits, unlike '"
                    + name.substring(0, Math.min(name.length(), MAX_QUOTED_CHARS)) + "'");
        }
    }

    public static HubName ofDeployment(String account, String deployment) {
        return new HubName(account, OF_DEPLOYMENT + deployment);
    }

    /** The deployment that owns it. */
    public Optional<String> deployment() {
        return name.startsWith(OF_DEPLOYMENT) ? Optional.of(name.substring(OF_DEPLOYMENT.length())) : Optional.empty();
    }

    @Override
    public String toString() {
        return account + "/" + name;
    }
}
