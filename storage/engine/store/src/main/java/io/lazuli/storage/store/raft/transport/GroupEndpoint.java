package io.lazuli.storage.store.raft.transport;

import com.google.protobuf.Message;
import java.util.Optional;

/** A replica's own part in the requests of its peers, beside the consensus library's. Called on threads of the transport. */
public interface GroupEndpoint {

    /** Why the library must not see this request for entries, a snapshot or a vote, if so. Must not block. */
    Optional<String> refusal(Message request);

    /** The library has answered the leader of that term that its log is equal up to that index. Must not block. */
    void matched(long term, long index);

    /** Answers {@link RaftTransport#ask}. */
    String answer(String question);
}
