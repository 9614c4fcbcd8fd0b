package io.lazuli.admin.access;

import io.lazuli.admin.tokens.Grant;
import io.lazuli.admin.tokens.GrantedCaller;
import io.lazuli.admin.tokens.Role;
import io.lazuli.admin.tokens.Scope;
import io.lazuli.admin.tokens.SignedInCaller;
import io.lazuli.api.Caller;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.security.identity.Login;
import io.lazuli.service.audit.AuditEntry;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The caller, the target and the audit entry of one request. It lives on the request's event loop. Handlers read it and add to
 * its entry from any thread.
 */
public final class AdminRequestContext {

    private static final String KEY = "visit";
    private static final int MAX_NOTES = 8;

    /** @param project empty for the cloud, or if it is not known */
    record Subject(Resource resource, String project) {}

    private final List<String> notes = new CopyOnWriteArrayList<>();
    private volatile Optional<Endpoint<?, ?>> endpoint = Optional.empty();
    private volatile String principal = "";
    private volatile Credential credential;
    private volatile Caller caller;
    private volatile Optional<String> project = Optional.empty();
    private volatile Optional<String> admittedIn = Optional.empty();
    private volatile Optional<Subject> subject = Optional.empty();
    private volatile Optional<AuditEntry.Kind> recordedAs = Optional.empty();
    private Optional<Runnable> orderlyEnd = Optional.empty();
    private Runnable endWatch = () -> { };
    private Future<?> work = Future.succeededFuture();

    private AdminRequestContext() {}

    public static AdminRequestContext of(RoutingContext context) {
        if (!(context.get(KEY) instanceof AdminRequestContext requestContext)) {
            AdminRequestContext first = new AdminRequestContext();
            context.put(KEY, first);
            return first;
        }
        return requestContext;
    }

    /** While the request is watched, it follows the changes of its grants. */
    public Caller caller() {
        return Objects.requireNonNull(caller, "an endpoint that needs no token has no caller");
    }

    /** As {@link Call#project}. */
    public Optional<String> project() {
        return project;
    }

    /** As {@link Call#admittedIn}. */
    public Optional<String> admittedIn() {
        return admittedIn;
    }

    /** The tenant that a {@link TenantLimiter} charges for the request. It is empty for an owner of the cloud. */
    public Optional<String> tenant() {
        return caller instanceof GrantedCaller granted ? granted.tenant() : Optional.empty();
    }

    public AccessApi.Identity identity() {
        if (caller instanceof GrantedCaller granted) {
            return granted.identity(credential.word());
        }
        return new AccessApi.Identity(principal, credential.word(), null, null, List.of(),
                List.of(new Grant(principal, Role.OWNER, Scope.CLOUD, "", 0).shown()), null);
    }

    public void aimsAt(Endpoint<?, ?> served) {
        endpoint = Optional.of(served);
    }

    public void recordAs(AuditEntry.Kind kind) {
        recordedAs = Optional.of(kind);
    }

    /** The log folds the uses of data, so one with a detail becomes a change of its own. */
    public void note(String detail) {
        if (notes.size() < MAX_NOTES) {
            notes.add(detail);
        }
        recordedAs = recordedAs.map(kind -> kind == AuditEntry.Kind.DATA ? AuditEntry.Kind.CHANGE : kind);
    }

    public void actsOn(Resource resource, String owner) {
        subject = Optional.of(new Subject(resource, owner));
    }

    /** Says how the answer is ended if its caller loses the right to it. Without this, the connection is broken off. */
    public void endBy(Runnable end) {
        orderlyEnd = Optional.of(end);
    }

    /** Names what goes on although the client has left. It must complete on the request's event loop. */
    public void worksUntil(Future<?> end) {
        work = end;
    }

    /** Stops the checks of the caller's right. Only a WebSocket needs this, because the router does not see its end. */
    public void endWatch() {
        endWatch.run();
    }

    void onEndWatch(Runnable end) {
        endWatch = end;
    }

    Future<?> work() {
        return work;
    }

    /** Sets the principal, which is known even for a token that is no longer valid. */
    void isFrom(String name) {
        principal = name;
    }

    void identified(Credential presented, Caller found) {
        principal = found.principal();
        credential = presented;
        caller = found;
    }

    void inProject(Optional<String> name) {
        project = name;
    }

    void admitIn(Optional<String> name) {
        admittedIn = name;
    }

    /** Returns the caller's project, if it has only one. */
    Optional<String> onlyProject() {
        return caller instanceof GrantedCaller granted ? granted.onlyProject() : Optional.empty();
    }

    /** Once a token or cookie of the issuer was accepted. */
    Optional<Login> login() {
        return caller instanceof SignedInCaller signedIn ? Optional.of(signedIn.login()) : Optional.empty();
    }

    Optional<Endpoint<?, ?>> endpoint() {
        return endpoint;
    }

    String principal() {
        return principal;
    }

    Optional<Subject> subject() {
        return subject;
    }

    Optional<AuditEntry.Kind> recordedAs() {
        return recordedAs;
    }

    String detail() {
        Optional<String> person = caller instanceof SignedInCaller signedIn ? signedIn.label() : Optional.empty();
        return Stream.concat(notes.stream(), person.map(label -> "by " + label).stream()).collect(Collectors.joining("; "));
    }

    Optional<Runnable> orderlyEnd() {
        return orderlyEnd;
    }
}
