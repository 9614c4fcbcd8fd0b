package io.lazuli.storage.partition.directory.queues;

import io.lazuli.storage.partition.writer.Calls;

/**
 * How an account's directory of queues keeps the answers of calls: 1 Done, 2 Created, 3 Created, but not new. Durable
 * format: golden-file tests hold it.
 */
final class AccountAnswers implements Calls.Format<AccountReply> {

    private static final byte DONE = 1;
    private static final byte CREATED = 2;
    private static final byte EXISTED = 3;

    @Override
    public byte[] encode(AccountReply answer) {
        return switch (answer) {
            case AccountReply.Done done -> new byte[] {DONE};
            case AccountReply.Created created -> new byte[] {created.isNew() ? CREATED : EXISTED};
            case AccountReply.Importing importing -> null;
            case AccountReply.Outdated outdated -> null;
            case AccountReply.Refused refused -> null;
        };
    }

    @Override
    public AccountReply decode(byte[] kept) {
        return switch (kept[0]) {
            case DONE -> new AccountReply.Done();
            case CREATED -> new AccountReply.Created(true);
            case EXISTED -> new AccountReply.Created(false);
            default -> throw new IllegalStateException("an answer of kind " + kept[0]);
        };
    }
}
