package io.lazuli.storage.protocol.http;

import io.lazuli.kernel.AddressRange;
import io.lazuli.security.QueryString;
import io.lazuli.security.SasVerifier;
import io.lazuli.security.SignableRequest;
import io.lazuli.security.identity.Principal;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The head of a request to a storage service, parsed once: where it goes, in which version, under which id. Event loop only. */
public final class ServiceRequest implements SignableRequest {

    /** The longest {@code x-ms-client-request-id}. */
    public static final int MAX_CLIENT_REQUEST_ID_CHARS = 1024;

    private static final int MAX_TIMEOUT_DIGITS = 6;

    private final HttpServerRequest http;
    private final AccountHosts hosts;
    private final Forwarded forwarded;
    private final String method;
    private final MultiMap headers;
    private final String requestId;
    private final RequestTarget target;
    private final ServiceVersion version;
    /** Whether it has its version from another request. */
    private final boolean inherits;
    private boolean literal;
    private String operation = FinishedRequest.UNKNOWN_OPERATION;
    private boolean write;
    private volatile boolean inVain;
    private StorageException growthRefusal;
    private Access byRoles;
    private FinishedRequest.Credentials credentials = FinishedRequest.Credentials.UNVERIFIED;

    /** @throws StorageException if the request line or a header that every operation has is wrong */
    ServiceRequest(HttpServerRequest http, String requestId, AccountHosts hosts, List<AddressRange> proxies) {
        this.hosts = hosts;
        this.http = http;
        this.method = http.method().name();
        this.headers = http.headers();
        this.requestId = requestId;
        this.forwarded = proxies.isEmpty() ? Forwarded.NOTHING : Forwarded.of(http.remoteAddress().hostAddress(), headers, proxies);
        String host = forwarded.authority() == null ? headers.get("Host") : forwarded.authority();
        this.target = parsed(() -> RequestTarget.parse(http.uri(), host, this::accountOfHost));
        this.inherits = false;
        this.version = versionOf(target.query());
        String clientRequestId = headers.get("x-ms-client-request-id");
        if (clientRequestId != null && !isClientRequestId(clientRequestId)) {
            throw new StorageException(StorageErrorCode.INVALID_HEADER_VALUE, Map.of("HeaderName", "x-ms-client-request-id"));
        }
    }

    private static RequestTarget parsed(Supplier<RequestTarget> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw new StorageException(StorageErrorCode.REQUEST_URL_FAILED_TO_PARSE);
        }
    }

    /**
     * A request inside of this one's body: with a line and headers of its own, of the same client and in the same version.
     *
     * @param container that the batch is for, null if it is for the account
     * @throws StorageException RequestUrlFailedToParse
     */
    public ServiceRequest part(String partMethod, String uri, Map<String, String> partHeaders, String container) {
        return new ServiceRequest(this, partMethod, MultiMap.caseInsensitiveMultiMap().addAll(partHeaders), parsed(
                () -> RequestTarget.isAbsolute(uri) ? resolve(uri) : target.part(uri, container)));
    }

    private ServiceRequest(ServiceRequest whole, String method, MultiMap headers, RequestTarget target) {
        this.http = whole.http;
        this.hosts = whole.hosts;
        this.forwarded = whole.forwarded;
        this.method = method;
        this.inherits = true;
        this.headers = headers;
        this.requestId = whole.requestId;
        this.target = target;
        this.version = whole.version;
    }

    /**
     * What an address that this request names asks of this service; empty if it leads elsewhere.
     *
     * @throws IllegalArgumentException if it is no URI
     */
    public Optional<RequestTarget> localTarget(String url) {
        return Optional.of(resolve(url)).filter(other -> hosts.isSameService(target, other));
    }

    private RequestTarget resolve(String url) {
        return RequestTarget.parse(url, null, this::accountOfHost);
    }

    /** A proxy may give a public name its account by the {@code Host} that it sends. */
    private HostAccount accountOfHost(String authority, String firstSegment) {
        HostAccount named = hosts.accountOf(authority, firstSegment);
        if (named != null || forwarded.authority() == null || !AccountHosts.isSame(authority, forwarded.authority())) {
            return named;
        }
        String host = http.getHeader("Host");
        return host == null ? null : hosts.accountOf(host, firstSegment);
    }

    /** For the same path of the same account. */
    public ServiceRequest withoutQuery() {
        return new ServiceRequest(this, method, headers, target.withoutQuery());
    }

    /** The same, that says nothing but its path. */
    public ServiceRequest withoutQueryAndHeaders() {
        return new ServiceRequest(this, method, MultiMap.caseInsensitiveMultiMap(), target.withoutQuery());
    }

    /** Of the version that executes the request: {@code api-version}, else the header, else the signature's. */
    private ServiceVersion versionOf(QueryString query) {
        String header = headers.get("x-ms-version");
        if (header != null && ServiceVersion.parse(header) == null) {
            throw new StorageException(
                    StorageErrorCode.INVALID_HEADER_VALUE, Map.of("HeaderName", "x-ms-version", "HeaderValue", header));
        }
        boolean signed = SasVerifier.isSigned(query);
        String chosen = signed && query.first("api-version") != null ? query.first("api-version") : header;
        if (chosen == null && signed) {
            chosen = query.first("sv");
        }
        if (chosen == null) {
            return ServiceVersion.DEFAULT;
        }
        ServiceVersion parsed = ServiceVersion.parse(chosen);
        if (parsed == null) {
            throw new StorageException(
                    StorageErrorCode.INVALID_QUERY_PARAMETER_VALUE,
                    Map.of("QueryParameterName", query.first("api-version") != null ? "api-version" : "sv", "QueryParameterValue", chosen));
        }
        return parsed;
    }

    /** Whether it is short enough and of visible characters, so that it may be echoed. */
    static boolean isClientRequestId(String id) {
        boolean visible = id.length() <= MAX_CLIENT_REQUEST_ID_CHARS;
        for (int i = 0; visible && i < id.length(); i++) {
            visible = id.charAt(i) >= ' ' && id.charAt(i) < 0x7F;
        }
        return visible;
    }

    /** Whether clients differ in what they mean by this request, and so in the text that they sign. */
    boolean isAmbiguous() {
        return inherits || target.query() != target.query().literal();
    }

    /** From now on a plus sign in the query is a plus sign, and a part is signed without the version of its batch. */
    void readLiterally() {
        literal = true;
    }

    /** The protocol has found out which operation it is. The name is one of a fixed set. */
    public void identified(String operationName, boolean isWrite) {
        operation = operationName;
        write = isWrite;
    }

    /** Its answer says only that nothing has happened. Any thread. */
    public void foundNothing() {
        inVain = true;
    }

    /** Whether it has {@linkplain #foundNothing found nothing}. */
    public boolean isInVain() {
        return inVain;
    }

    void authenticated(FinishedRequest.Credentials verified) {
        credentials = verified;
    }

    /** Roles have allowed it. */
    void authorized(FinishedRequest.Credentials verified, Access access) {
        credentials = verified;
        byRoles = access;
    }

    /** Null unless roles have allowed it. */
    Access byRoles() {
        return byRoles;
    }

    /** Whose roles have allowed it. */
    public Optional<Principal> principal() {
        return byRoles == null ? Optional.empty() : byRoles.principal();
    }

    /** For a request of which only the body tells whether it makes data grow. */
    public void refuseGrowth(StorageException refusal) {
        growthRefusal = refusal;
    }

    /** Throws what {@link #refuseGrowth} was given, if anything. */
    public void requireRoom() {
        if (growthRefusal != null) {
            throw growthRefusal;
        }
    }

    public String operation() {
        return operation;
    }

    boolean isWrite() {
        return write;
    }

    public FinishedRequest.Credentials credentials() {
        return credentials;
    }

    public String requestId() {
        return requestId;
    }

    public ServiceVersion version() {
        return version;
    }

    public String account() {
        return target.account();
    }

    /** Whether the account's secondary location is asked. */
    public boolean secondary() {
        return target.secondary();
    }

    /** For what changes something. @throws StorageException InsufficientAccountPermissions if the secondary location is asked */
    public void requirePrimary() {
        if (secondary()) {
            throw new StorageException(
                    StorageErrorCode.INSUFFICIENT_ACCOUNT_PERMISSIONS, Map.of("Reason", "Write operations are not allowed."));
        }
    }

    /** Whether the account's static web site is asked, not one of its services. */
    public boolean website() {
        return target.website();
    }

    /** The path below the account, unescaped. */
    public List<String> segments() {
        return target.segments();
    }

    /** The path below the account as it was sent, still escaped, without the slash that it begins with. */
    public String rawBelowAccount() {
        return target.rawBelowAccount();
    }

    /** Of the client, also behind a trusted proxy. */
    public String remoteAddress() {
        return forwarded.address() == null ? http.remoteAddress().hostAddress() : forwarded.address();
    }

    public boolean isHttps() {
        return http.isSSL() || forwarded.https();
    }

    /**
     * The account's address as the client sees it, without a slash at the end, e.g. {@code http://127.0.0.1:10001/devstoreaccount1} or
     * {@code http://devstoreaccount1.queue.localhost:10001}.
     */
    public String accountEndpoint() {
        return target.accountEndpoint(isHttps());
    }

    /** The client's {@code timeout} in seconds where it is shorter than ours. Source: "Setting timeouts for Queue Storage operations". */
    long timeoutMillis(long ownMillis) {
        String asked = query().first("timeout");
        if (asked == null || asked.isEmpty() || asked.length() > MAX_TIMEOUT_DIGITS || !asked.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return ownMillis;
        }
        long askedMillis = Long.parseLong(asked) * 1000;
        return askedMillis > 0 ? Math.min(ownMillis, askedMillis) : ownMillis;
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public String signingVersion() {
        return inherits && !literal ? version.date() : header("x-ms-version");
    }

    @Override
    public String rawPath() {
        return target.rawPath();
    }

    @Override
    public QueryString query() {
        return literal ? target.query().literal() : target.query();
    }

    @Override
    public String header(String name) {
        String value = headers.get(name);
        if (value == null) {
            return null;
        }
        List<String> all = headers.getAll(name);
        return all.size() == 1 ? value : String.join(",", all);
    }

    @Override
    public Iterable<Map.Entry<String, String>> headers() {
        return headers;
    }
}
