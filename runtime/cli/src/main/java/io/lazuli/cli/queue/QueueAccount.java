package io.lazuli.cli.queue;

import io.lazuli.cli.admin.AdminClient;
import picocli.CommandLine.Option;

/** The account whose queues a command means. It is a part of the path, so a node that knows no such path changes nothing. */
final class QueueAccount {

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "The storage account (default: the cloud's own).")
    private String account;

    String queuesPath() {
        return (account == null ? "" : "/accounts/" + AdminClient.encode(account)) + "/queues";
    }

    String path(String queue) {
        return queuesPath() + "/" + AdminClient.encode(queue);
    }

    /** What a suggested command needs to mean the same account. */
    String option() {
        return account == null ? "" : " --account " + account;
    }
}
