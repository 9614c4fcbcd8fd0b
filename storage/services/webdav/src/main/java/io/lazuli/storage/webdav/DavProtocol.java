package io.lazuli.storage.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.security.AccountName;
import io.lazuli.security.StorageService;
import io.lazuli.security.identity.DataAction;
import io.lazuli.security.identity.DevicePasswords;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.protocol.blob.BlobNames;
import io.lazuli.storage.protocol.http.Authorizer;
import io.lazuli.storage.protocol.http.Reply;
import io.lazuli.storage.protocol.http.ServiceRequest;
import io.lazuli.storage.protocol.http.StorageProtocol;
import io.lazuli.storage.protocol.http.StorageProtocol.PlannedRequest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** WebDAV behind the edge of the storage protocols. It judges a request on its event loop, and runs it on a virtual thread. */
final class DavProtocol implements StorageProtocol {

    static final int MAX_XML_BYTES = 64 << 10;

    private final DavParts parts;
    private final DevicePasswords passwords;
    private final Authorizer authorizer;

    DavProtocol(DavParts parts, DevicePasswords passwords) {
        this.parts = parts;
        this.passwords = passwords;
        this.authorizer = new Authorizer(StorageService.BLOB, parts.accounts(), Optional.empty(), parts.clock());
    }

    @Override
    public StorageService service() {
        return StorageService.BLOB;
    }

    @Override
    public Authorizer authorizer() {
        return authorizer;
    }

    @Override
    public String serverName() {
        return "Lazuli-WebDAV/1.0";
    }

    @Override
    public String challenge() {
        return "Basic realm=\"Lazuli\", charset=\"UTF-8\"";
    }

    @Override
    public boolean hostsNameAccounts() {
        return false;
    }

    @Override
    public boolean isShortOfMemory() {
        return parts.drive().blobs().isShortOfMemory();
    }

    /** Pages of other origins get nothing. */
    @Override
    public CompletionStage<Reply> withCors(ServiceRequest request, Reply reply) {
        return CompletableFuture.completedStage(reply);
    }

    @Override
    public Reply errorReply(ServiceRequest request, StorageException failure, String requestId, long nowMillis) {
        return harmless(DavException.of(failure, requestId).reply());
    }

    @Override
    public PlannedRequest plan(ServiceRequest request) {
        return orRefusal(() -> {
            DavMethod method = DavMethod.of(request.method());
            request.identified(method + "_WEBDAV", method.changesBlobs());
            // Explorer and Office ask the root without a password. The answer is the same for every address.
            if (method == DavMethod.OPTIONS && request.header("Authorization") == null) {
                return answering(options());
            }
            CompletableFuture<Login> login = signIn(request);
            Function<Login, PlannedRequest> planner = known -> orRefusal(() -> authorize(request, method, known));
            return login.isDone() ? planner.apply(login.join())
                    : PlannedRequest.postponed(login.thenApply(known -> () -> planner.apply(known)));
        });
    }

    private CompletableFuture<Login> signIn(ServiceRequest request) {
        String[] header = Objects.toString(request.header("Authorization"), "").split(" +", 2);
        try {
            String[] pair = header.length < 2 || !header[0].equalsIgnoreCase("Basic") ? new String[0]
                    : new String(Base64.getDecoder().decode(header[1]), UTF_8).split(":", -1);
            if (pair.length >= 2) {
                // The name of an outside user has a colon. A device password has none.
                String user = String.join(":", Arrays.copyOf(pair, pair.length - 1));
                return passwords.verify(user, pair[pair.length - 1], request.remoteAddress());
            }
        } catch (IllegalArgumentException notBase64) {
            throw IdentityException.refused("The header Authorization is malformed.");
        }
        throw new StorageException(StorageErrorCode.NO_AUTHENTICATION_INFORMATION);
    }

    private PlannedRequest authorize(ServiceRequest request, DavMethod method, Login login) {
        if (method == DavMethod.OPTIONS) {
            return answering(options());
        }
        DavPath path = DavPath.parse(request.rawPath());
        boolean reads = method.action() == DataAction.READ_BLOBS;
        if (!path.equals(DavPath.ROOT) && !AccountName.isValid(path.account()) || !hasContainerName(path)) {
            // Such as .DS_Store and desktop.ini, which clients look for everywhere.
            throw reads ? DavException.notFound() : new DavException(403,
                    "Files lie in containers, whose names have 3 to 63 small letters, digits and single hyphens.");
        }
        if (path.isInContainer()) {
            DavCall.requireName(path);
        }
        if (path.isAboveContainers() && !reads) {
            throw new DavException(method == DavMethod.MKCOL ? 405 : 403, "Accounts cannot be changed over WebDAV.");
        }
        DavCall call = new DavCall(request, path, path, login);
        return path.equals(DavPath.ROOT) ? plan(method, call) : authorizer.plan(
                request, login, method.action().on(path.isAboveContainers() ? null : path.container()), () -> plan(method, call));
    }

    private PlannedRequest plan(DavMethod method, DavCall call) {
        return switch (method) {
            case OPTIONS -> answering(options());
            case GET, HEAD -> new PlannedRequest(0, body -> run(call, Downloads::get));
            case PUT -> PlannedRequest.streaming(
                    BlobLimits.MAX_PUT_BLOB_BYTES, body -> run(call, (own, found) -> Uploads.put(own, found, body)));
            case MKCOL -> new PlannedRequest(0, body -> run(call, Uploads::makeFolder));
            case DELETE -> PlannedRequest.lasting(
                    progress -> run(call, (own, found) -> Deletions.delete(own, found, progress)));
            case COPY, MOVE -> PlannedRequest.lasting(
                    progress -> run(call, (own, found) ->
                            new Transfer(own, found, progress, method == DavMethod.MOVE).run()));
            case PROPFIND -> new PlannedRequest(
                    MAX_XML_BYTES, body -> run(call, (own, found) -> PropertySearch.find(own, found, body)));
            case PROPPATCH -> new PlannedRequest(
                    MAX_XML_BYTES, body -> run(call, (own, found) -> PropertyChanges.patch(own, found, body)));
            case LOCK -> new PlannedRequest(
                    MAX_XML_BYTES, body -> run(call, (own, found) -> LockRequests.lock(own, found, body)));
            case UNLOCK -> new PlannedRequest(0, body -> run(call, LockRequests::unlock));
        };
    }

    private static boolean hasContainerName(DavPath path) {
        try {
            return path.isAboveContainers() || !BlobNames.checkContainer(path.container()).isEmpty();
        } catch (StorageException wrong) {
            return false;
        }
    }

    private CompletionStage<Reply> run(DavCall call, BiFunction<DavParts, DavCall, Reply> method) {
        Supplier<Reply> work = () -> method.apply(parts.by(call.user()), call.resolvedIn(parts.drive()));
        return CompletableFuture.supplyAsync(work, parts.threads()).handle((reply, failure) ->
                failure == null ? harmless(reply) : refusal(DavException.of(failure, call.head().requestId())));
    }

    private PlannedRequest orRefusal(Supplier<PlannedRequest> planner) {
        try {
            return planner.get();
        } catch (DavException refused) {
            return answering(refusal(refused));
        }
    }

    private static PlannedRequest answering(Reply reply) {
        return new PlannedRequest(0, body -> CompletableFuture.completedStage(reply));
    }

    private Reply refusal(DavException refused) {
        Reply reply = harmless(refused.reply());
        return switch (refused.status()) {
            case 401 -> reply.header("WWW-Authenticate", challenge());
            case 405 -> reply.header("Allow", DavMethod.ALL);
            case 503 -> reply.header("Retry-After", "1");
            default -> reply;
        };
    }

    /** Office opens files only for reading without {@code MS-Author-Via}, and Finder does without class 2. */
    private static Reply options() {
        return Reply.empty(200).header("DAV", "1, 2").header("MS-Author-Via", "DAV").header("Allow", DavMethod.ALL);
    }

    /** A browser sends its user's password with every request. So no file may run scripts here, or be embedded elsewhere. */
    private static Reply harmless(Reply reply) {
        return reply.header("Content-Security-Policy", "sandbox; default-src 'none'; style-src 'unsafe-inline'")
                .header("X-Content-Type-Options", "nosniff").header("Cross-Origin-Resource-Policy", "same-origin")
                .header("Cache-Control", "private, no-cache");
    }
}
