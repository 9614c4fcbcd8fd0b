package io.lazuli.admin.access;

import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.tokens.TokenText;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.backup.TransferApi;
import io.lazuli.api.database.OptionApi;
import io.lazuli.api.database.QueryApi;
import io.lazuli.api.database.ReportApi;
import io.lazuli.api.database.SessionApi;
import io.lazuli.api.entity.EntityApi;
import io.lazuli.api.storage.QueueApi;
import io.lazuli.api.workflow.DurableEntityApi;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.service.audit.AuditEntry;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Hands the outcomes of requests to the audit log. An entry has no query, no header and no body. */
public final class Recorder {

    /** The requests that use data at a high rate. The log folds equal ones, and their answers do not wait for it. */
    private static final Set<Class<?>> OF_DATA = Set.of(QueueApi.PUT.request(), QueueApi.RECEIVE.request(),
            EntityApi.ASK.request(), WorkflowApi.START.request(), WorkflowApi.SIGNAL.request(), DurableEntityApi.SIGNAL.request(),
            TransferApi.CALL.request());
    /** These reads of data are recorded in the same way. */
    private static final Set<Endpoint<?, ?>> READS_OF_DATA = Set.of(
            QueryApi.TABLES, QueryApi.COLUMNS, QueryApi.ROWS, QueryApi.STATEMENTS, QueryApi.RUN, QueryApi.DOWNLOAD,
            ReportApi.RUN, ReportApi.DOWNLOAD, SessionApi.LIST, OptionApi.LOG);
    /** A query that a client has escaped into the path by mistake. */
    private static final Pattern ESCAPED_QUERY = Pattern.compile("(?i)(%3F|[&;]sig(=|%3D)).*");

    private final Authority authority;
    private final AdminSettings settings;

    public Recorder(Authority authority, AdminSettings settings) {
        this.authority = authority;
        this.settings = settings;
    }

    /** How an admitted request is recorded, unless its handler says otherwise. */
    public static Optional<AuditEntry.Kind> kindOf(Endpoint<?, ?> endpoint) {
        if (READS_OF_DATA.contains(endpoint) || (endpoint.changes() && OF_DATA.contains(endpoint.request()))) {
            return Optional.of(AuditEntry.Kind.DATA);
        }
        if (endpoint.discloses() && !endpoint.equals(AccessApi.CREATE_TOKEN)) {
            return Optional.of(AuditEntry.Kind.DISCLOSURE);
        }
        return endpoint.changes() ? Optional.of(AuditEntry.Kind.CHANGE) : Optional.empty();
    }

    /**
     * Completes on the request's event loop when the answer may leave. It never fails.
     *
     * @param code of the error, or empty
     */
    public Future<Void> record(RoutingContext context, int status, String code) {
        AdminRequestContext requestContext = AdminRequestContext.of(context);
        boolean refused = status == 401 || status == 403 || status == 429 && requestContext.principal().isEmpty();
        if (refused) {
            authority.refusals().count(status);
        } else if (requestContext.recordedAs().isEmpty()) {
            return Future.succeededFuture();
        }
        HttpServerRequest request = context.request();
        String action = request.method().name() + " " + requestContext.endpoint().map(Endpoint::path).orElse("*");
        return OnLoop.of(authority.audit().record(new AuditEntry(
                refused ? AuditEntry.Kind.REFUSAL : requestContext.recordedAs().orElseThrow(), requestContext.principal(),
                settings.port().clientOf(request), masked(action),
                masked(ESCAPED_QUERY.matcher(Objects.requireNonNullElse(request.path(), "")).replaceFirst("")),
                masked(requestContext.subject().map(AdminRequestContext.Subject::resource).orElse(Resource.CLOUD).toString()),
                masked(requestContext.subject().map(AdminRequestContext.Subject::project).orElse("")),
                masked(requestContext.detail()), status, code)));
    }

    /** People paste a token where a name belongs. */
    private String masked(String text) {
        return TokenText.masked(settings.token().map(admin -> text.replace(admin, "***")).orElse(text));
    }
}
