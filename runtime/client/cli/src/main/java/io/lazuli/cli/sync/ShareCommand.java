package io.lazuli.cli.sync;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.remote.Connection;
import io.lazuli.sync.remote.HttpRemote;
import io.lazuli.sync.remote.Share;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "share", description = {
    "Prints a link to a synced file or folder, which works for anybody until it expires.",
    "A browser opens that of a file. 'lazuli sync DIR LINK' takes that of a folder."})
final class ShareCommand extends FolderCommand {

    /** The life of a user delegation key. */
    private static final int MAX_HOURS_OF_USER = 7 * 24;

    @Parameters(paramLabel = "PATH", description = "A synced folder, or a file or folder in one.")
    private String given;

    @Option(names = "--hours", paramLabel = "N", defaultValue = "24",
            description = "Hours until the link expires (default: ${DEFAULT-VALUE}).")
    private int hours;

    @Option(names = "--write", description = "The link also allows changes.")
    private boolean write;

    @Override
    int run() throws RemoteException {
        if (hours < 1) {
            throw misunderstood("--hours must be at least 1");
        }
        Path path = pathOf(given);
        Folder folder = inThisCloud(folders().around(path));
        SyncConnection syncConnection = connectionOf(folder);
        Share share = new Share(
                syncConnection.location(), folder.nameOf(path), Files.isDirectory(path), write,
                Instant.now().plus(Duration.ofHours(hours)));
        try (Connection connection = connect(folder, syncConnection)) {
            if (!share.folder() && (share.name().isEmpty() || new HttpRemote(connection).stat(share.name()).isEmpty())) {
                throw new CliException(path + " is not in the cloud; sync it first");
            }
        }
        if (syncConnection.signer() instanceof SyncConnection.ByUser && hours > MAX_HOURS_OF_USER) {
            throw new CliException("the link of a signed-in user lasts at most " + MAX_HOURS_OF_USER + " hours");
        }
        return switch (syncConnection.signer()) {
            case SyncConnection.ByLink link ->
                    throw new CliException(folder + " is synced by a link, which cannot make another one");
            case SyncConnection.ByUser user -> show(share.signedByUser(syncConnection.access()));
            case SyncConnection.ByToken token -> token.route().key()
                    .map(key -> show(share.signedWithKey(syncConnection.access(), key)))
                    .orElseGet(() -> byManagement(share));
        };
    }

    private int show(String link) {
        console().print(link);
        return 0;
    }

    private int byManagement(Share share) {
        if (share.folder() && !share.path().isEmpty()) {
            throw new CliException("the link to a folder needs the account's key, or 'lazuli login' and a data role");
        }
        return options().execute("blob", "url", share.location().container() + "/" + share.path(),
                "--account=" + share.location().account(), "--hours=" + hours, "--permissions=" + share.permissions());
    }
}
