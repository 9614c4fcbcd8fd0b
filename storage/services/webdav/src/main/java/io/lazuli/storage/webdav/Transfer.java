package io.lazuli.storage.webdav;

import io.lazuli.security.identity.DataAction;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.properties.AccessTier;
import io.lazuli.storage.protocol.http.Progress;
import io.lazuli.storage.protocol.http.Reply;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One COPY or MOVE. First all is copied. Only then goes what the destination had besides, and last the source of a move.
 * Source: RFC 4918, 9.8 and 9.9.
 */
final class Transfer {

    private final DavParts parts;
    private final Drive drive;
    private final DavCall call;
    private final Progress progress;
    private final boolean move;
    private final DavPath from;
    private final DavPath to;

    Transfer(DavParts parts, DavCall call, Progress progress, boolean move) {
        this.parts = parts;
        this.drive = parts.drive();
        this.call = call;
        this.progress = progress;
        this.move = move;
        this.from = call.path();
        String destination = call.header("Destination");
        if (destination == null) {
            throw new DavException(400, "The header Destination is missing.");
        }
        this.to = stored(call.pathOf(destination).filter(path -> path.account().equals(from.account()))
                .orElseThrow(() -> new DavException(502, "The destination must be on this server and in the same account.")));
    }

    /** A destination that is the source in another Unicode form keeps the form of its last part, since that is the rename. */
    private DavPath stored(DavPath asked) {
        if (move || !from.isInContainer()) {
            DavCall.requireWritable(from);
        }
        DavCall.requireWritable(asked);
        call.require(DataAction.WRITE_BLOBS, asked);
        DavPath stored = UnicodeForms.stored(drive, asked);
        return stored.equals(from) && !asked.equals(call.asked()) ? stored.parent().child(asked.lastSegment()) : stored;
    }

    Reply run() {
        DavCall.requireName(to);
        if (from.contains(to) || to.contains(from)) {
            throw new DavException(403, "Source and destination are the same, or one lies in the other.");
        }
        call.requireRoom();
        Resource source = call.existing(drive);
        boolean folder = source instanceof Resource.Folder;
        if (folder && move && !call.isDeep()) {
            throw new DavException(400, "A folder moves with all that it holds, so Depth must be infinity.");
        }
        Resource target = drive.resolve(to, folder);
        if (!mayOverwrite() && target.exists()) {
            throw new DavException(412, "The destination exists.");
        }
        if (!target.exists()) {
            drive.requireParent(to);
        }
        boolean many = folder || target instanceof Resource.Folder;
        return parts.members().inTurn(many, () -> {
            List<Members.Failure> failures = transfer(source, target);
            return !failures.isEmpty() ? Members.report(failures, many)
                    : target.exists() ? Reply.empty(204) : Reply.empty(201).header("Location", to.href(folder));
        });
    }

    private boolean mayOverwrite() {
        return switch (Objects.requireNonNullElse(call.header("Overwrite"), "T")) {
            case "T", "t" -> true;
            case "F", "f" -> false;
            default -> throw new DavException(400, "Overwrite must be T or F.");
        };
    }

    private List<Members.Failure> transfer(Resource source, Resource target) {
        Guard guard = new Guard(parts, call, from, to);
        guard.requireConditions(source);
        boolean folder = source instanceof Resource.Folder;
        List<BlobState> blobs = folder && !call.isDeep() ? source.blob().stream().toList() : drive.tree(source);
        Map<String, BlobState> replaced = new LinkedHashMap<>();
        drive.tree(target).forEach(blob -> replaced.put(blob.name(), blob));
        Set<String> names = blobs.stream().map(blob -> copyOf(blob).name()).collect(Collectors.toCollection(HashSet::new));
        if (folder) {
            names.add(to.prefix());
        }
        List<BlobState> surplus = replaced.values().stream().filter(blob -> !names.contains(blob.name())).toList();
        requireReadySource(guard, blobs);
        requireReadyDestination(guard, target, replaced.values(), surplus);
        Stream.of(to.withName(""), (move ? from : to).withName("")).distinct().forEach(drive::keepVersions);

        Members members = parts.members();
        Map<String, BlobState> copies = new ConcurrentHashMap<>();
        List<Members.Failure> failures = members.each(call, from, blobs, progress, blob -> {
            call.require(DataAction.READ_BLOBS, from);
            call.require(DataAction.WRITE_BLOBS, to);
            DavPath path = copyOf(blob);
            Optional<BlobState> old = Optional.ofNullable(replaced.get(path.name()));
            copies.put(blob.name(), new FileCopy(keepsIdentity() ? drive.copying(blob) : drive, from.withName(blob.name()), blob,
                    path, move, progress).make(guard.replacing(to, old)));
        });
        if (!failures.isEmpty()) {
            return failures;
        }
        if (folder && blobs.isEmpty()) {
            drive.markFolder(to);
        }
        failures = members.delete(call, blob -> drive, guard, to, surplus, progress);
        guard.endLocks(locked -> to.contains(locked) && !drive.resolve(locked, false).exists());
        if (!move || !failures.isEmpty()) {
            return failures;
        }
        failures = members.delete(call, blob -> keepsIdentity() ? drive.deletingFor(copies.get(blob.name())) : drive, guard, from,
                blobs, progress);
        guard.endLocks(locked -> from.contains(locked) && !drive.resolve(locked, false).exists());
        drive.keepParent(from);
        return failures;
    }

    /** A move to another container is recorded as a new file and a deletion. */
    private boolean keepsIdentity() {
        return move && from.sharesContainerWith(to);
    }

    private DavPath copyOf(BlobState blob) {
        return to.withName(to.name() + blob.name().substring(from.name().length()));
    }

    /** What can be foreseen is refused before anything changes, because many clients take a 207 for success. */
    private void requireReadySource(Guard guard, List<BlobState> blobs) {
        if (move) {
            guard.requireUnlockedWithParent(from);
            guard.requireUnlockedBelow(from);
        }
        for (BlobState blob : blobs) {
            DavCall.requireName(copyOf(blob));
            new Resource.File(from.withName(blob.name()), blob).requireComplete();
            if (blob.tier() == AccessTier.ARCHIVE) {
                throw new DavException(409, "The file " + blob.name() + " is archived.");
            }
            if (move) {
                guard.leaseFor(from, blob);
                requireNoSnapshots(blob);
            }
        }
    }

    private void requireReadyDestination(Guard guard, Resource target, Collection<BlobState> replaced, List<BlobState> surplus) {
        guard.requireUnlocked(to);
        guard.requireUnlockedBelow(to);
        if (!target.exists()) {
            guard.requireUnlocked(to.parent());
        }
        replaced.forEach(blob -> guard.leaseFor(to, blob));
        surplus.forEach(Transfer::requireNoSnapshots);
        Members.requireVisible(to, surplus);
    }

    private static void requireNoSnapshots(BlobState blob) {
        if (blob.snapshotCount() > 0) {
            throw new DavException(409, "The file " + blob.name() + " has snapshots, which WebDAV does not delete.");
        }
    }
}
