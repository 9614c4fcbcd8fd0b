package io.lazuli.storage.webdav;

import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.protocol.http.Progress;
import io.lazuli.storage.protocol.http.Reply;
import java.util.List;

/** DELETE. Source: RFC 4918, 9.6. */
final class Deletions {

    private Deletions() {}

    static Reply delete(DavParts parts, DavCall call, Progress progress) {
        DavPath path = call.path();
        DavCall.requireWritable(path);
        Drive drive = parts.drive();
        Resource target = call.existing(drive);
        boolean folder = target instanceof Resource.Folder;
        if (folder && !call.isDeep()) {
            throw new DavException(400, "A folder is deleted with all that it holds, so Depth must be infinity.");
        }
        return parts.members().inTurn(folder, () -> {
            Guard guard = new Guard(parts, call, path);
            guard.requireConditions(target);
            guard.requireUnlockedWithParent(path);
            List<BlobState> blobs = drive.tree(target);
            Members.requireVisible(path, blobs);
            drive.keepVersions(path);
            List<Members.Failure> failures = parts.members().delete(call, blob -> drive, guard, path, blobs, progress);
            guard.endLocks(locked -> path.contains(locked) && !drive.resolve(locked, false).exists());
            if (!failures.isEmpty()) {
                return Members.report(failures, folder);
            }
            drive.keepParent(path);
            return Reply.empty(204);
        });
    }
}
