package io.lazuli.storage.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.security.identity.DataAction;
import io.lazuli.storage.protocol.http.Reply;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** LOCK and UNLOCK. Source: RFC 4918, 7, 9.10 and 9.11. */
final class LockRequests {

    private static final int MAX_OWNER_CHARS = 1_024;
    private static final Pattern TIMEOUT = Pattern.compile("(?i)Second-([0-9]{1,18})");
    private static final String NO_SUCH_LOCK = "<D:lock-token-matches-request-uri/>";
    private static final Logger LOG = LoggerFactory.getLogger(LockRequests.class);

    private LockRequests() {}

    static Reply lock(DavParts parts, DavCall call, byte[] body) {
        DavPath path = call.path();
        if (path.isInContainer()) {
            DavCall.requireWritable(path);
        }
        Drive drive = parts.drive();
        Resource target = drive.resolve(path, call.namesFolder());
        Guard guard = new Guard(parts, call, path);
        guard.requireConditions(target);
        long nowMillis = parts.clock().epochMillis();
        long endMillis = nowMillis + TimeUnit.SECONDS.toMillis(seconds(call.header("Timeout")));
        if (body.length == 0) {
            DavLock held = guard.held().stream().filter(lock -> lock.covers(path)).findFirst().orElseThrow(() -> new DavException(
                    call.header("If") == null ? 400 : 412, "The If header names no lock of yours.", NO_SUCH_LOCK));
            return reply(200, parts.locks().refresh(held, endMillis), nowMillis);
        }
        if (!target.exists()) {
            if (call.namesFolder() || !path.isInContainer()) {
                throw new DavException(409, "The folder does not exist.");
            }
            drive.requireParent(path);
            guard.requireUnlocked(path.parent());
            call.requireRoom();
            drive.keepVersions(path);
        }
        DavLock lock = wanted(call, Xml.parse(body, "lockinfo"), target,
                drive.container(path).orElseThrow(DavException::notFound).number(), endMillis);
        try {
            parts.locks().grant(lock);
            boolean created = !target.exists() && drive.createEmpty(path,
                    Drive.draft(Uploads.headers(path, null), FileMetadata.rewritten(target, Instant.ofEpochMilli(nowMillis))));
            parts.locks().secure(lock);
            return reply(created ? 201 : 200, lock, nowMillis).header("Lock-Token", "<" + lock.token() + ">");
        } catch (RuntimeException failure) {
            withdraw(parts.locks(), lock);
            throw failure;
        }
    }

    /** Also a grant that has failed may be stored, and its client has no token to end it. */
    private static void withdraw(Locks locks, DavLock lock) {
        try {
            locks.end(lock);
        } catch (RuntimeException failure) {
            LOG.warn("a lock in {}/{} was not granted, but may stay until its time is over", lock.path().account(),
                    lock.path().container(), failure);
        }
    }

    private static DavLock wanted(DavCall call, Xml info, Resource target, long containerNumber, long endMillis) {
        Optional<Xml> scope = info.child("lockscope");
        boolean exclusive = scope.flatMap(kind -> kind.child("exclusive")).isPresent();
        if (exclusive == scope.flatMap(kind -> kind.child("shared")).isPresent()
                || info.child("locktype").flatMap(type -> type.child("write")).isEmpty()) {
            throw new DavException(400, "A lock must be a write lock, and exclusive or shared.");
        }
        String owner = info.child("owner").map(Xml::write).orElse("");
        if (owner.length() > MAX_OWNER_CHARS) {
            throw new DavException(400, "The owner of a lock has at most " + MAX_OWNER_CHARS + " characters.");
        }
        return new DavLock(DavLock.newId(UUID.randomUUID()), target.path(), containerNumber, target instanceof Resource.Folder,
                exclusive, call.isDeep(), call.user().id(), owner, endMillis);
    }

    /** The first time that the header names. */
    private static long seconds(String header) {
        Matcher asked = TIMEOUT.matcher(Objects.toString(header, ""));
        return asked.find() ? Math.clamp(Long.parseLong(asked.group(1)), 1, DavLock.MAX_SECONDS) : DavLock.DEFAULT_SECONDS;
    }

    private static Reply reply(int status, DavLock lock, long nowMillis) {
        return Reply.of(status, Multistatus.TYPE, (Multistatus.PROLOGUE + "<D:prop xmlns:D=\"DAV:\"><D:lockdiscovery>"
                + lock.toXml(nowMillis) + "</D:lockdiscovery></D:prop>").getBytes(UTF_8));
    }

    /** Owners of the data may end the locks of others. */
    static Reply unlock(DavParts parts, DavCall call) {
        String header = call.header("Lock-Token");
        if (header == null) {
            throw new DavException(400, "The header Lock-Token is missing.");
        }
        // Some versions of Explorer leave out the brackets.
        String token = header.replace("<", "").replace(">", "").strip();
        DavLock lock = parts.locks().of(call.path()).stream().filter(one -> one.token().equals(token) && one.covers(call.path()))
                .findFirst().orElseThrow(() -> new DavException(409, "There is no such lock.", NO_SUCH_LOCK));
        if (!lock.user().equals(call.user().id())) {
            call.require(DataAction.OWN_BLOBS, call.path());
        }
        parts.locks().end(lock);
        return Reply.empty(204);
    }
}
