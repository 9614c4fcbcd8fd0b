package io.lazuli.storage.store.raft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.Optional;

/**
 * Short texts between the replicas of a group. They travel as the library's request for a file, from a reader that never exists.
 * An older version answers that with an error, whereas it would end the connection for a new type of frame.
 */
final class Questions {

    private static final long READER_ID = -1;

    record Question(String groupId, String text) {}

    private Questions() {}

    static GetFileRequest encode(Question question) {
        return GetFileRequest.newBuilder()
                .setReaderId(READER_ID).setFilename(question.groupId() + " " + question.text()).setOffset(0).setCount(1).build();
    }

    /** Empty if the message is no question. */
    static Optional<Question> decode(Message message) {
        if (!(message instanceof GetFileRequest request) || request.getReaderId() != READER_ID) {
            return Optional.empty();
        }
        String[] parts = request.getFilename().split(" ", 2);
        return Optional.of(new Question(parts[0], parts.length > 1 ? parts[1] : ""));
    }

    static GetFileResponse encodeAnswer(String answer) {
        return GetFileResponse.newBuilder().setEof(true).setData(ByteString.copyFromUtf8(answer)).build();
    }

    /** Empty if the response is an error. */
    static Optional<String> decodeAnswer(Object response) {
        return response instanceof GetFileResponse answer && !answer.hasErrorResponse()
                ? Optional.of(answer.getData().toStringUtf8())
                : Optional.empty();
    }
}
