package io.lazuli.cli.key;

import io.lazuli.api.keys.MasterKeyApi;
import io.lazuli.api.keys.MasterKeyApi.MasterKeyState;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.time.Duration;

/** Has a cloud take a key, once all its nodes have read that. */
final class KeySwitch {

    /** Nodes read their files each second, and one that has died stays a member for some seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** Each attempt is an entry of the audit log. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private KeySwitch() {}

    static Reply<MasterKeyState> to(String id, boolean lost, AdminClient admin, Console console) {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        try {
            while (true) {
                try {
                    return admin.ask(MasterKeyApi.CHANGE, new MasterKeyApi.ChangeMasterKey(id, lost));
                } catch (AdminException e) {
                    if (!e.code().equals(MasterKeyApi.NOT_ON_ALL_NODES)) {
                        throw e;
                    }
                    if (System.nanoTime() - deadlineNanos > 0) {
                        throw new CliException(e.getMessage() + "; give every node the same file, and run the command again");
                    }
                    console.progress("waiting for all nodes to read the key " + id);
                    Thread.sleep(PAUSE);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException("interrupted; 'lazuli key status' shows which key is in use");
        } finally {
            console.clearProgress();
        }
    }
}
