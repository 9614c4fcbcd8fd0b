package io.lazuli.admin.tokens;

import io.lazuli.api.access.AccessApi;

/**
 * One row of the table of grants. A principal has at most one on a resource.
 *
 * @param principal its kind and name, such as {@code token/ci}
 */
public record Grant(String principal, Role role, Scope scope, String grantedBy, long grantedAtMillis) {

    public AccessApi.Grant shown() {
        return new AccessApi.Grant(principal, role.word(), scope.resource(), scope.project(), grantedBy, grantedAtMillis);
    }

    boolean isOn(String who, String resource) {
        return principal.equals(who) && scope.resource().equals(resource);
    }
}
