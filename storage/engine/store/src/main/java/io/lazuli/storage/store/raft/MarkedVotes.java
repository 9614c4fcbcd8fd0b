package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.impl.LocalRaftMetaStorage;
import io.lazuli.kernel.files.ChecksummedText;
import java.nio.file.Path;

/** The library's term and vote, which have no checksum, with a copy in the mark. Used under the lock of the library's node. */
final class MarkedVotes extends LocalRaftMetaStorage {

    private final MarkFile mark;

    MarkedVotes(Path directory, RaftOptions options, MarkFile mark) {
        super(directory.toString(), options);
        this.mark = mark;
    }

    /** See {@link LogMark#vote}. */
    static int checksum(PeerId vote) {
        return vote.isEmpty() ? LogMark.NO_VOTE : ChecksummedText.checksum(vote.toString());
    }

    @Override
    public boolean setTerm(long term) {
        return noted(super.setTerm(term));
    }

    @Override
    public boolean setVotedFor(PeerId vote) {
        return noted(super.setVotedFor(vote));
    }

    @Override
    public boolean setTermAndVotedFor(long term, PeerId vote) {
        return noted(super.setTermAndVotedFor(term, vote));
    }

    private boolean noted(boolean saved) {
        if (saved) {
            mark.voted(getTerm(), checksum(getVotedFor()));
        }
        return saved;
    }
}
