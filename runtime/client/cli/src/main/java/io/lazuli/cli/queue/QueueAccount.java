package io.lazuli.cli.queue;

import io.lazuli.cli.account.OwnAccount;
import io.lazuli.cli.admin.Reply;
import io.lazuli.api.Endpoint;
import io.lazuli.api.storage.QueueApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import java.util.List;
import picocli.CommandLine.Option;

/** The account whose queues a command means. It is a part of the path, so a node that knows no such path changes nothing. */
final class QueueAccount {

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "The storage account (default: the project's own).")
    private String account;

    /** Settles the account, and returns the client. The paths without an account are those of the project {@code default}. */
    AdminClient in(AdminClient admin) {
        if (account == null && admin.mayBeInOtherProject()) {
            account = OwnAccount.name(admin);
        }
        return admin;
    }

    /** Null for the cloud's own. */
    String name() {
        return account;
    }

    /** The endpoint for this account. */
    <Q extends Record, R> Endpoint<Q, R> at(Endpoint<Q, R> own) {
        return account == null ? own : QueueApi.inAccount(own);
    }

    List<Reply<QueueApi.Queue>> queues(AdminClient admin) {
        List<Reply<QueueApi.Queues>> pages = admin.pages(
                at(QueueApi.LIST), marker -> new QueueApi.ListQueues(account, null, marker), QueueApi.Queues::nextMarker);
        return pages.stream().flatMap(page -> page.elements(QueueApi.Queues::queues, "queues").stream()).toList();
    }

    Reply<QueueApi.Messages> peek(AdminClient admin, String queue, int count) {
        return ask(admin, queue, QueueApi.PEEK, new QueueApi.Oldest(account, queue, count));
    }

    /** Sends a request about the queue. The cloud's answer for a missing queue does not name it, so this does. */
    <Q extends Record, R> Reply<R> ask(AdminClient admin, String queue, Endpoint<Q, R> endpoint, Q request) {
        try {
            return admin.ask(at(endpoint), request);
        } catch (AdminException e) {
            if (!e.code().equals("QueueNotFound")) {
                throw e;
            }
            throw e.withMessage("there is no queue '" + queue + "'; see 'lazuli queue list" + option()
                    + "', or make it with 'lazuli queue create " + queue + option() + "'");
        }
    }

    /** What a suggested command needs to mean the same account. */
    String option() {
        return account == null ? "" : " --account " + account;
    }
}
