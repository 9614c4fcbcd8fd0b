package io.lazuli.sync;

import java.time.Instant;
import java.util.Optional;

/** Compares what was agreed with both sides. Pure. */
final class Decision {

    /** Whose bytes have changed. */
    enum Merge { EQUAL, ONLY_LOCAL, ONLY_REMOTE, BOTH }

    private Decision() {}

    static Action of(Entry entry, Local local, Direction direction) {
        boolean slash = entry.name().endsWith("/");
        if (local instanceof Local.Blocked) {
            return slash && !entry.isKnown() ? Action.NOTHING : Action.REPORT;
        }
        boolean folder = slash || entry.remoteIs(Remote.Kind.FOLDER)
                || (entry.remote().isEmpty() && entry.base().filter(Base::isFolder).isPresent());
        Action action = folder ? ofFolder(entry, local) : ofFile(entry, local);
        return switch (direction) {
            case BOTH -> action;
            case UP -> onlyUp(action, entry, local);
            case DOWN -> onlyDown(action, entry, local);
        };
    }

    /** @param local empty if the local file has changed, and has another length than the blob */
    static Merge merge(Optional<String> base, Optional<String> local, String remote) {
        if (local.filter(remote::equals).isPresent()) {
            return Merge.EQUAL;
        }
        if (base.filter(remote::equals).isPresent()) {
            return Merge.ONLY_LOCAL;
        }
        return base.isPresent() && base.equals(local) ? Merge.ONLY_REMOTE : Merge.BOTH;
    }

    /** Whether the local file keeps its name against other bytes of a container that was restored. */
    static boolean keepsName(Question.Answer answer, Instant local, Instant remote) {
        return answer == Question.Answer.MERGE && local.isAfter(remote);
    }

    /** @param files how many there were before these deletions */
    static boolean isMany(long deletions, long files, int limit) {
        return deletions > limit || (deletions > 0 && deletions >= limit / 10 && deletions * 2 > files);
    }

    private static Action ofFolder(Entry entry, Local local) {
        Optional<String> agreed = entry.base().filter(Base::isFolder).map(Base::etag);
        boolean here = local instanceof Local.Folder;
        if (entry.remote().isEmpty()) {
            if (agreed.isPresent()) {
                return here ? Action.DELETE_LOCAL : Action.FORGET;
            }
            return local instanceof Local.Folder folder && folder.empty() ? Action.SEND_FOLDER : Action.NOTHING;
        }
        if (!entry.remoteIs(Remote.Kind.FOLDER)) {
            return Action.REPORT;
        }
        if (agreed.equals(entry.etag())) {
            return here ? Action.NOTHING : Action.DELETE_REMOTE;
        }
        return here ? Action.RECORD_FOLDER : Action.FETCH_FOLDER;
    }

    private static Action ofFile(Entry entry, Local local) {
        boolean changedHere = isChanged(entry, local);
        if (entry.remoteIs(Remote.Kind.INCOMPLETE)) {
            return changedHere ? Action.SEND : Action.REPORT;
        }
        if (entry.remote().isPresent() && !entry.fileBase().map(Base::etag).equals(entry.etag())) {
            return local instanceof Local.Folder ? Action.YIELD : Action.FETCH;
        }
        if (changedHere) {
            return Action.SEND;
        }
        if (!(local instanceof Local.File file)) {
            return entry.remote().isPresent() ? Action.DELETE_REMOTE : entry.isKnown() ? Action.FORGET : Action.NOTHING;
        }
        if (entry.remote().isEmpty()) {
            return Action.DELETE_LOCAL;
        }
        return entry.base().orElseThrow().attributes().equals(file.fingerprint().attributes())
                ? Action.NOTHING : Action.SEND_ATTRIBUTES;
    }

    private static Action onlyUp(Action action, Entry entry, Local local) {
        return switch (action) {
            case FETCH -> isChanged(entry, local) ? action : Action.NOTHING;
            case FETCH_FOLDER, DELETE_LOCAL -> Action.NOTHING;
            case NOTHING, REPORT, FORGET, RECORD_FOLDER, CHECK, SEND, SEND_ATTRIBUTES, SEND_FOLDER,
                    YIELD, DELETE_REMOTE -> action;
        };
    }

    private static Action onlyDown(Action action, Entry entry, Local local) {
        return switch (action) {
            case SEND -> local instanceof Local.File file && entry.mayAgreeWith(file.fingerprint()) ? Action.CHECK
                    : Action.NOTHING;
            case SEND_ATTRIBUTES, SEND_FOLDER, DELETE_REMOTE -> Action.NOTHING;
            case NOTHING, REPORT, FORGET, RECORD_FOLDER, CHECK, FETCH, FETCH_FOLDER, YIELD, DELETE_LOCAL -> action;
        };
    }

    private static boolean isChanged(Entry entry, Local local) {
        return local instanceof Local.File file && !entry.agreesWith(file.fingerprint());
    }
}
