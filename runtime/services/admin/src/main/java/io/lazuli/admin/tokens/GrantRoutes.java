package io.lazuli.admin.tokens;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.access.GrantScope;
import io.lazuli.kernel.Clock;
import io.lazuli.security.identity.RoleGrant;
import io.lazuli.service.identity.IdentityGrants;
import io.lazuli.service.projects.Projects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routes of grants. Those of named tokens are in the table of access, and all others in the directory. */
public final class GrantRoutes {

    private static final Comparator<AccessApi.Grant> ORDER = Comparator.comparing(AccessApi.Grant::principal)
            .thenComparing(AccessApi.Grant::scope).thenComparing(AccessApi.Grant::role);

    private final AccessStore store;
    private final IdentityGrants directory;
    private final Projects projects;
    private final Clock clock;
    private final IsolationRoutes isolation;

    public GrantRoutes(AccessStore store, IdentityGrants directory, Projects projects, Clock clock, IsolationRoutes isolation) {
        this.isolation = isolation;
        this.store = store;
        this.directory = directory;
        this.projects = projects;
        this.clock = clock;
    }

    public void addTo(Routes routes) {
        routes.serve(AccessApi.GRANTS, this::list);
        routes.serve(AccessApi.ADD_GRANT, (request, call) -> give(request.grant(), call).thenCompose(given ->
                isolation.addedTo(given.warnings()).thenApply(warnings -> new AccessApi.Granted(given.grant(), warnings))));
        routes.serve(AccessApi.REMOVE_GRANT, (request, call) -> IdentityRoles.isIdentity(request.principal())
                ? takeFromIdentity(request, call) : takeFromToken(request, call));
    }

    private CompletionStage<AccessApi.Grants> list(AccessApi.ListGrants request, Call call) {
        String principal = Objects.requireNonNullElse(request.principal(), "");
        boolean ofIdentity = IdentityRoles.isIdentity(principal);
        Optional<String> token = Optional.ofNullable(request.principal()).filter(any -> !ofIdentity)
                .map(Delegation::checkedPrincipal);
        Optional<GrantScope> scope = Optional.ofNullable(request.scope()).map(GrantScope::parse);
        CompletionStage<List<AccessApi.Grant>> others =
                token.isPresent() ? CompletableFuture.completedStage(List.of()) : directory.list(principal);
        return store.read().thenCombine(others, (table, ofDirectory) -> {
            Delegation rights = Delegation.of(table, call.caller(), clock.epochMillis());
            return new AccessApi.Grants(Stream.concat(
                            rights.grants().stream().map(Grant::shown)
                                    .filter(grant -> principal.isEmpty() || grant.principal().equals(principal)),
                            ofDirectory.stream().filter(grant -> IdentityRoles.manages(rights.caller(), grant)))
                    .filter(grant -> scope.map(wanted -> wanted.includes(GrantScope.parse(grant.scope())))
                            .orElse(call.project().map(grant.project()::equals).orElse(true)))
                    .sorted(ORDER).toList());
        });
    }

    private CompletionStage<AccessApi.Granted> give(AccessApi.NewGrant request, Call call) {
        return IdentityRoles.isIdentity(request.principal()) ? giveToIdentity(request, call) : giveToToken(request, call);
    }

    private CompletionStage<AccessApi.Granted> giveToToken(AccessApi.NewGrant request, Call call) {
        String principal = Delegation.checkedPrincipal(request.principal());
        Role role = Role.parse(request.role());
        GrantScope scope = scopeOf(request.scope(), role.word(), call);
        IdentityRoles.requireFit(role.word(), scope);
        call.note(principal + ", " + role.word() + " on " + scope);
        AtomicReference<AccessTable> before = new AtomicReference<>();
        return SignedInCaller.newest(call.caller()).thenCompose(caller -> Place.find(scope, projects, caller, call)
                .thenCompose(place -> store.give(table -> {
                    before.set(table);
                    return Delegation.of(table, caller, clock.epochMillis()).grant(principal, role, place.scope());
                }).thenApply(table -> granted(before.get(), table, principal, place, caller))));
    }

    private static AccessApi.Granted granted(
            AccessTable before, AccessTable table, String principal, Place place, Caller caller) {
        Grant grant = table.grants().stream().filter(one -> one.isOn(principal, place.scope().resource())).findFirst()
                .orElseThrow();
        List<String> warnings = new ArrayList<>(place.warnings(grant.role()));
        warnings.addAll(losses(before.grants().stream().map(Grant::shown).toList(), grant.shown()));
        table.tokens().stream()
                .filter(token -> token.principal().equals(principal) && !token.home().contains(place.scope())
                        && !token.createdBy().equals(caller.principal()))
                .forEach(token -> warnings.add(token.createdBy() + " has made " + principal + " in " + token.home().resource()
                        + ", and may hold it"));
        return new AccessApi.Granted(grant.shown(), warnings);
    }

    private CompletionStage<AccessApi.Granted> giveToIdentity(AccessApi.NewGrant request, Call call) {
        String role = IdentityRoles.parse(request.role());
        GrantScope scope = scopeOf(request.scope(), role, call);
        IdentityRoles.requireFit(role, scope);
        Role.find(role).ifPresent(store::requireLevelOf);
        call.note(request.principal() + ", " + role + " on " + scope);
        return current(call).thenCompose(caller -> Place.find(scope, projects, caller, call).thenCompose(place -> directory
                .list(request.principal()).thenCompose(before -> directory
                        .add(request.principal(), role, scope.toString(), place.scope().project(), caller.principal())
                        .thenApply(grant -> new AccessApi.Granted(grant, warnings(before, grant, place))))));
    }

    private static List<String> warnings(List<AccessApi.Grant> before, AccessApi.Grant grant, Place place) {
        Optional<Role> role = Role.find(grant.role());
        List<String> warnings = new ArrayList<>(role.map(place::warnings).orElse(List.of()));
        if (role.isPresent() && grant.principal().startsWith("deployment/")) {
            warnings.add("whoever may update " + grant.principal() + " can use this role");
        }
        warnings.addAll(losses(before, grant));
        return warnings;
    }

    /** A role replaces the one on its scope. That surprises only where neither includes the other. */
    private static List<String> losses(List<AccessApi.Grant> before, AccessApi.Grant given) {
        List<String> apart = List.of(Role.READER.word(), Role.RUNNER.word());
        return before.stream()
                .filter(old -> old.principal().equals(given.principal()) && old.scope().equals(given.scope())
                        && !old.role().equals(given.role()) && apart.containsAll(List.of(old.role(), given.role())))
                .map(old -> given.principal() + " is no longer " + old.role() + " on " + old.scope() + ", and " + given.role()
                        + " does not include that; for both, grant them on different scopes").toList();
    }

    private CompletionStage<AccessApi.Grant> takeFromToken(AccessApi.RemoveGrant request, Call call) {
        String principal = Delegation.checkedPrincipal(request.principal());
        Optional<Role> role = Optional.ofNullable(request.role()).map(Role::parse);
        Resource resource = Place.named(request.scope(), call);
        call.note(principal + " on " + resource);
        AtomicReference<Grant> removed = new AtomicReference<>();
        return SignedInCaller.newest(call.caller()).thenCompose(caller -> store.update(table -> {
            Grant grant = Delegation.of(table, caller, clock.epochMillis()).grantOn(principal, resource);
            call.actsOn(resource, grant.scope().project());
            if (role.isPresent() && role.get() != grant.role()) {
                throw new ApiException(404, "GrantNotFound", principal + " is " + grant.role().word() + " on " + resource);
            }
            removed.set(grant);
            return table.withoutGrants(grant::equals);
        })).thenApply(table -> removed.get().shown());
    }

    private CompletionStage<AccessApi.Grant> takeFromIdentity(AccessApi.RemoveGrant request, Call call) {
        Optional<String> role = Optional.ofNullable(request.role()).map(IdentityRoles::parse);
        GrantScope scope = scopeOf(request.scope(), role.orElse(""), call);
        call.note(request.principal() + " on " + scope);
        return current(call).thenCompose(caller -> directory
                .remove(request.principal(), grant -> grant.scope().equals(scope.toString())
                        && role.map(grant.role()::equals).orElse(true) && IdentityRoles.manages(caller, grant))
                .thenApply(removed -> {
                    AccessApi.Grant first = removed.stream().min(ORDER)
                            .orElseThrow(() -> Delegation.noGrant(caller, request.principal(), role.orElse("grant"), scope));
                    call.actsOn(scope.resource(), first.project());
                    call.note(removed.stream().map(AccessApi.Grant::role).sorted().collect(Collectors.joining(", ")));
                    return first;
                }));
    }

    /** The caller with the grants that it has now. */
    private CompletionStage<Caller> current(Call call) {
        return call.caller() instanceof TokenCaller named
                ? store.read().thenApply(table -> Delegation.of(table, named, clock.epochMillis()).caller())
                : SignedInCaller.newest(call.caller());
    }

    private static GrantScope scopeOf(String textOrNull, String role, Call call) {
        return textOrNull != null ? GrantScope.parse(textOrNull)
                : GrantScope.of(role.equals(RoleGrant.DIRECTORY_READER) ? Resource.CLOUD : Place.named(null, call));
    }
}
