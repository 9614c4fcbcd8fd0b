package io.lazuli.cli.account;

import io.lazuli.api.storage.QueueApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import java.net.HttpURLConnection;

/** The account that a command of a storage service means if it names none: that of the client's project. */
public final class OwnAccount {

    private OwnAccount() {}

    public static String name(AdminClient admin) {
        try {
            return admin.call(QueueApi.OWN_ACCOUNT).name();
        } catch (AdminException e) {
            throw e.status() != HttpURLConnection.HTTP_FORBIDDEN ? e
                    : e.withMessage(e.getMessage() + "; name a project with --project, or an account with --account");
        }
    }
}
