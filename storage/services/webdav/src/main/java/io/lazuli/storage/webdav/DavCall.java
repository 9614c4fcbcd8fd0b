package io.lazuli.storage.webdav;

import static io.lazuli.kernel.Blocking.await;

import io.lazuli.security.RefusedException;
import io.lazuli.security.identity.DataAction;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.SecondLook;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.protocol.blob.BlobNames;
import io.lazuli.storage.protocol.http.ServiceRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One request of a user who may send it. Its methods may block.
 *
 * @param asked the path as the client has spelled it
 * @param path the same as it is stored, which may be in another Unicode form
 */
record DavCall(ServiceRequest head, DavPath asked, DavPath path, Login login) {

    private static final Pattern ADDRESS = Pattern.compile("(?i:https?://([^/?]*+))?(/[^?]*+)?(?:\\?.*)?");

    DavCall resolvedIn(Drive drive) {
        DavPath stored = UnicodeForms.stored(drive, asked);
        if (stored.isInContainer()) {
            requireName(stored);
        }
        return new DavCall(head, asked, stored, login);
    }

    /** Clients find the request's own file or folder in an answer by their spelling. */
    String href(Resource resource) {
        return path.equals(asked) ? resource.href()
                : asked.withName(asked.name() + resource.path().name().substring(path.name().length()))
                        .href(resource instanceof Resource.Folder);
    }

    /** Null if it is absent. */
    String header(String name) {
        return head.header(name);
    }

    boolean namesFolder() {
        return head.rawPath().endsWith("/");
    }

    /** Whether {@code Depth} is infinity, which is its default; otherwise it is 0. */
    boolean isDeep() {
        String depth = Objects.requireNonNullElse(header("Depth"), "infinity");
        if (!depth.equals("0") && !depth.equalsIgnoreCase("infinity")) {
            throw new DavException(400, "Depth must be 0 or infinity here.");
        }
        return !depth.equals("0");
    }

    /** What is at the address. With a slash at its end, that is never a file. */
    Resource existing(Drive drive) {
        Resource found = drive.resolve(path, namesFolder());
        if (!found.exists() || namesFolder() && found instanceof Resource.File) {
            throw DavException.notFound();
        }
        return found;
    }

    /** The path of an address in a header; empty if it is another server's. Ports do not count, since proxies change them. */
    Optional<DavPath> pathOf(String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches() || parts.group(2) == null) {
            return Optional.empty();
        }
        Matcher own = ADDRESS.matcher(head.accountEndpoint());
        boolean local = parts.group(1) == null || own.lookingAt() && host(parts.group(1)).equalsIgnoreCase(host(own.group(1)));
        return local ? Optional.of(DavPath.parse(parts.group(2))) : Optional.empty();
    }

    private static String host(String authority) {
        return authority.substring(authority.lastIndexOf('@') + 1).replaceFirst(":[0-9]*$", "");
    }

    Principal user() {
        return await(login.current());
    }

    /** Judges by the roles as they are now. */
    void require(DataAction action, DavPath where) {
        await(SecondLook.judge(login.current(), login::newest, user -> {
            if (!action.on(where.container()).isMetBy(user, where.account())) {
                throw RefusedException.of(RefusedException.Reason.PERMISSION);
            }
            return user;
        }));
    }

    /** @throws DavException 507 if the account has reached its quota */
    void requireRoom() {
        try {
            head.requireRoom();
        } catch (StorageException full) {
            throw new DavException(507, full.details().getOrDefault("Reason", full.getMessage()));
        }
    }

    /** @throws DavException 403 unless users may store something under that name */
    static void requireWritable(DavPath path) {
        if (!path.isInContainer()) {
            throw new DavException(403, "Accounts and containers cannot be changed, moved or deleted over WebDAV.");
        }
        if (path.container().equals(BlobNames.LOGS)) {
            throw new DavException(403, "Logs are only for reading.");
        }
        requireName(path);
    }

    /** @throws DavException 400 unless a blob can have this name */
    static void requireName(DavPath path) {
        try {
            BlobNames.checkBlob(path.container(), path.name());
        } catch (StorageException wrong) {
            throw new DavException(400, "A path in a container has at most " + BlobLimits.MAX_NAME_CHARS + " characters and "
                    + BlobNames.MAX_BLOB_SEGMENTS + " parts, and $root has no folders.");
        }
    }
}
