package io.lazuli.admin.tokens;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import java.util.Optional;
import java.util.stream.Stream;

/** What a grant allows within its scope. The names are stored. */
public enum Role {
    RUNNER(Permission.RUN),
    READER(Permission.READ),
    OPERATOR(Permission.OPERATE),
    OWNER(Permission.OWN);

    private final Permission permission;

    Role(Permission permission) {
        this.permission = permission;
    }

    static Optional<Role> find(String word) {
        return Stream.of(values()).filter(role -> role.word().equalsIgnoreCase(word)).findFirst();
    }

    /** @throws ApiException 400 if the word is no role of a named token */
    static Role parse(String word) {
        return find(word).orElseThrow(() -> ApiException.invalid(IdentityRoles.find(word)
                .map(other -> "a named token cannot be " + other + "; a user, group, client or deployment can")
                .orElse("a role is runner, reader, operator or owner")));
    }

    /** The answer to a caller who lacks the permission on the resource. It names nothing that the request has not named. */
    public static ApiException lacking(Permission needed, Optional<Resource> resource) {
        Role least = Stream.of(values()).filter(role -> role.allows(needed)).findFirst().orElseThrow();
        String where = resource.map(named -> named.equals(Resource.CLOUD) ? "on the cloud" : "on " + named)
                .orElse("in some scope");
        return new ApiException(403, "Forbidden",
                "this request needs the role " + least.word() + " " + where + "; 'lazuli whoami' lists your grants");
    }

    boolean allows(Permission needed) {
        return permission.includes(needed);
    }

    public String word() {
        return ApiJson.word(this);
    }
}
