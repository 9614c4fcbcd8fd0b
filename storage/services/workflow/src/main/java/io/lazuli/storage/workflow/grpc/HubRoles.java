package io.lazuli.storage.workflow.grpc;

import io.lazuli.security.identity.DataAction;
import io.lazuli.security.identity.Principal;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Right;
import java.util.Locale;

/** What the data roles of a principal allow on the workflow port. */
final class HubRoles {

    private HubRoles() {}

    /** @param right null if any role on the hub will do */
    static DataAction actionOf(Right right) {
        return right == null ? DataAction.REACH_HUBS : switch (right) {
            case READ -> DataAction.READ_WORKFLOWS;
            case WORK -> DataAction.RUN_WORKFLOWS;
            case WRITE, MANAGE -> DataAction.WRITE_WORKFLOWS;
        };
    }

    /**
     * The hub that a call means. A token names no account, so the header may: {@code ACCOUNT/HUB}. Otherwise it is a deployment's
     * own account, or the home account. Grants must not decide it, because the owner of any project can give one.
     */
    static HubName hubOf(String header, Principal principal, String homeAccount) {
        int slash = header.indexOf('/');
        String name = header.length() == slash + 1 ? HubName.DEFAULT : header.substring(slash + 1);
        if (slash >= 0) {
            return new HubName(header.substring(0, slash).toLowerCase(Locale.ROOT), name);
        }
        DataAction.Need need = DataAction.REACH_HUBS.on(name);
        return new HubName(principal.grants().stream().filter(grant -> grant.grantedBy().isEmpty())
                .flatMap(grant -> need.accountOf(grant).stream()).findFirst().orElse(homeAccount), name);
    }
}
