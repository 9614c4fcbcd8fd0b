package io.lazuli.admin.tokens;

import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import java.util.List;

/** The holder of a named token, with all the grants that apply to it. */
public record TokenCaller(StoredToken token, List<Grant> grants) implements GrantedCaller {

    @Override
    public String principal() {
        return token.principal();
    }

    /** The tokens of one project have one. */
    @Override
    public String share() {
        return token.home().equals(Scope.CLOUD) ? principal() : Resource.project(token.home().project()).toString();
    }

    @Override
    public AccessApi.Identity identity(String by) {
        return new AccessApi.Identity(principal(), by, token.expiresAtMillis(), onlyProject().orElse(null), projects(),
                grants.stream().map(Grant::shown).toList(), null);
    }
}
