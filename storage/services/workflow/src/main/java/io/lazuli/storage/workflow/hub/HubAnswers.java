package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.partition.writer.Calls;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import java.nio.charset.StandardCharsets;

/** How the answers of calls are kept. A durable format: {@code 0} or {@code 1} for Done, or a reason, a space and a message. */
final class HubAnswers implements Calls.Format<HubReply> {

    @Override
    public byte[] encode(HubReply answer) {
        return switch (answer) {
            case HubReply.Done done -> new byte[] {(byte) (done.changed() ? '1' : '0')};
            case HubReply.Rejected rejected -> (rejected.reason() + " " + rejected.message()).getBytes(StandardCharsets.UTF_8);
            default -> null;
        };
    }

    @Override
    public HubReply decode(byte[] kept) {
        String[] parts = new String(kept, StandardCharsets.UTF_8).split(" ", 2);
        return parts.length == 1 ? new HubReply.Done(parts[0].equals("1"))
                : new HubReply.Rejected(Reason.valueOf(parts[0]), parts[1]);
    }
}
