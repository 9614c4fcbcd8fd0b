package io.lazuli.identity.device;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.identity.directory.Fact.Grant;
import io.lazuli.identity.directory.Fact.SessionValidity;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.token.Keys;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.identity.DataRole;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.RoleGrant;
import io.lazuli.service.projects.Projects;
import java.util.Optional;

/** In development mode the devices of the cloud's owner belong to a user that is made for them. So one step gives a drive. */
public record Developer(boolean development, Keys keys, Projects projects) {

    public static final String NAME = "developer";

    boolean standsFor(Caller caller) {
        return development && caller.signIn().isEmpty() && caller.mayInCloud(Permission.OWN);
    }

    /** Makes the user unless it exists. It cannot sign in, and may write the blobs of the emulator's account. It blocks. */
    void provide() {
        Resource account = Resource.account(ConfiguredAccounts.DEVELOPMENT_ACCOUNT);
        Optional<String> project = Blocking.await(projects.of(account));
        long nowMillis = keys.clock().epochMillis();
        keys.lease().apply(draft -> {
            if (draft.before().named(User.class, NAME).isEmpty()) {
                User user = draft.create(new User(keys.randoms().guid(), NAME, Principal.LOCAL, "", "", nowMillis));
                draft.put(SessionValidity.first(user.id(), keys.randoms().number()));
                project.ifPresent(owner -> draft.put(new Grant(user.id(), new RoleGrant("user/" + NAME,
                        DataRole.BLOB_DATA_CONTRIBUTOR.word(), account.toString(), owner, Caller.ADMIN.principal(), nowMillis))));
            }
        });
    }
}
