package io.lazuli.storage.webdav;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.ConditionCheck;
import io.lazuli.storage.protocol.http.ConditionHeaders;
import io.lazuli.storage.protocol.http.EntityTags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What stands between one request and a change: its conditions, locks and leases. It reads the locks once. It blocks. */
final class Guard {

    private static final int MAX_ATTEMPTS = 8;

    private final DavCall call;
    private final Drive drive;
    private final Locks locks;
    private final Clock clock;
    private final IfHeader conditions;
    /** Of the containers that the request is about. */
    private final List<DavLock> present = new ArrayList<>();
    private final List<DavLock> held;
    private final List<DavPath> paths;

    /** @param paths that of the request, and the destination if it has one */
    Guard(DavParts parts, DavCall call, DavPath... paths) {
        this.call = call;
        this.drive = parts.drive();
        this.locks = parts.locks();
        this.clock = parts.clock();
        this.conditions = IfHeader.parse(call.header("If"));
        this.paths = List.of(paths);
        this.paths.stream().map(path -> path.withName("")).distinct().forEach(container -> present.addAll(locks.of(container)));
        Set<String> submitted = conditions.tokens();
        String user = call.user().id();
        this.held = present.stream().filter(lock -> submitted.contains(lock.token()) && lock.user().equals(user)).toList();
    }

    /** Runs a change that looks at a blob and then writes it if it is unchanged, again if somebody came in between. */
    static <T> T untilUndisturbed(Supplier<T> change) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return change.get();
            } catch (StorageException failure) {
                Drive.ignore(failure, StorageErrorCode.CONDITION_NOT_MET, StorageErrorCode.BLOB_ALREADY_EXISTS,
                        StorageErrorCode.BLOB_NOT_FOUND, StorageErrorCode.LEASE_NOT_PRESENT_WITH_BLOB_OPERATION,
                        StorageErrorCode.LEASE_LOST);
            }
        }
        throw DavException.busy("Others change the file all the time. Try again.");
    }

    /** Of HTTP. Those that only the blob port has are not read. */
    static BlobConditions httpConditions(DavCall call, long nowMillis) {
        ConditionHeaders asked = ConditionHeaders.of(call.head(), nowMillis);
        return new BlobConditions(tags(asked.ifMatch()), tags(asked.ifNoneMatch()), asked.ifModifiedSinceMillis(),
                asked.ifUnmodifiedSinceMillis(), null, null);
    }

    private static List<String> tags(EntityTags tags) {
        return tags == null ? null : tags.any() ? List.of("*") : tags.tags();
    }

    /** @throws DavException 412 unless the conditions of HTTP and the header {@code If} hold for what is at the address */
    void requireConditions(Resource target) {
        BlobConditions http = httpConditions(call, clock.epochMillis());
        boolean holds = switch (target) {
            case Resource.File file -> ConditionCheck.write(
                    new BlobConditions(http.ifMatch(), http.ifNoneMatch(), null, http.ifUnmodifiedSinceMillis(), null, null),
                    file.state()) == null;
            case Resource.Folder folder -> (http.ifMatch() == null || http.ifMatch().contains("*"))
                    && (http.ifNoneMatch() == null || !http.ifNoneMatch().contains("*"));
            case Resource.Missing missing -> http.ifMatch() == null;
        };
        if (!holds) {
            throw DavException.conditionFailed();
        }
        requireIfHeader(target);
    }

    /** Clients also name the tokens of the destination and of parents without their addresses. */
    void requireIfHeader(Resource target) {
        List<DavPath> involved = paths.stream().flatMap(path -> Stream.of(path, path.parent())).toList();
        if (!conditions.holds(address -> address.isEmpty() ? state(target, involved) : stateAt(address))) {
            throw DavException.conditionFailed();
        }
    }

    /** The user may have no rights in other containers, so conditions tell nothing of them. */
    private IfHeader.State stateAt(String address) {
        return call.pathOf(address).filter(path -> paths.stream().anyMatch(path::sharesContainerWith))
                .filter(path -> path.name().length() <= BlobLimits.MAX_NAME_CHARS)
                .map(path -> UnicodeForms.stored(drive, path))
                .map(path -> state(drive.resolve(path, address.endsWith("/")), List.of(path))).orElse(IfHeader.State.NOTHING);
    }

    private IfHeader.State state(Resource resource, List<DavPath> locked) {
        return new IfHeader.State(resource instanceof Resource.File file ? Optional.of(file.state().etag()) : Optional.empty(),
                present.stream().filter(lock -> locked.stream().anyMatch(lock::covers)).map(DavLock::token)
                        .collect(Collectors.toSet()));
    }

    /** The locks of the user whose tokens the request has. */
    List<DavLock> held() {
        return held;
    }

    /** @throws DavException 423 if locks cover the path and the request holds none of them */
    void requireUnlocked(DavPath path) {
        if (held.stream().noneMatch(lock -> lock.covers(path))) {
            present.stream().filter(lock -> lock.covers(path)).findFirst().ifPresent(lock -> {
                throw lock.refusal("lock-token-submitted");
            });
        }
    }

    /** The same for making or removing something, which also changes its folder. */
    void requireUnlockedWithParent(DavPath path) {
        requireUnlocked(path);
        requireUnlocked(path.parent());
    }

    /** The same for all that is locked at or below the path. */
    void requireUnlockedBelow(DavPath path) {
        present.stream().map(DavLock::path).filter(path::contains).forEach(this::requireUnlocked);
    }

    /** As {@link Locks#leaseFor}. */
    String leaseFor(DavPath container, BlobState blob) {
        return locks.leaseFor(container, blob, held);
    }

    /** The conditions under which the blob that was seen, or none, may be replaced. */
    BlobConditions replacing(DavPath container, Optional<BlobState> seen) {
        return Drive.unchanged(seen, seen.map(blob -> leaseFor(container, blob)).orElse(null));
    }

    /** A lock ends with what it was taken on. */
    void endLocks(Predicate<DavPath> removed) {
        present.stream().filter(lock -> removed.test(lock.path())).forEach(locks::end);
    }
}
