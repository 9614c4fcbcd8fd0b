package io.lazuli.spec.instance;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * How a Durable Task SDK reaches the hub of one deployment.
 *
 * @param connectionString its {@code TaskHub} may end with a signature, which makes it a credential
 * @param token is sent as a bearer token; empty for a role with an identity
 */
public record WorkflowAccess(String connectionString, String token) {

    /** For code that has no cloud around it. */
    public static final WorkflowAccess NONE = new WorkflowAccess("", "");

    private static final Pattern SIGNATURE = Pattern.compile("(?<=\\.)[0-9a-f]{64}(?=;)");

    /** Gives the access to the hubs of deployments. It makes no hub, and does not block. */
    public interface Source {

        /**
         * The hub is in the account that the roles get.
         *
         * @param endpoint the URL of a workflow port, without a path
         */
        WorkflowAccess of(InstanceSpec spec, StorageAccess storage, String endpoint);
    }

    /** SDKs write the name of their hub into logs, which must hide these. */
    public List<String> signatures() {
        return SIGNATURE.matcher(connectionString).results().map(MatchResult::group).toList();
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "WorkflowAccess[" + SIGNATURE.matcher(connectionString).replaceAll("[hidden]") + "]";
    }
}
