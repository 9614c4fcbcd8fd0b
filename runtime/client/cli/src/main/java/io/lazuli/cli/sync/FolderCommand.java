package io.lazuli.cli.sync;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.context.Contexts;
import io.lazuli.cli.context.StorageLogin;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.remote.Connection;
import io.lazuli.sync.remote.Link;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What every command about synced folders has: the folders that are remembered, and the way to their containers. */
abstract class FolderCommand extends CloudCommand {

    @Spec
    private CommandSpec spec;

    private AdminClient admin;
    private Optional<StorageLogin> login = Optional.empty();

    @Override
    public final Integer call() throws InterruptedException {
        if (spec.parent().userObject() instanceof SyncCommand && !spec.parent().commandLine().getParseResult().matchedArgs()
                .stream().allMatch(ArgSpec::inherited)) {
            throw misunderstood("write '" + spec.name() + "' directly after 'sync'; for a folder of that name write ./"
                    + spec.name() + ", and for a container " + spec.name() + "/");
        }
        try {
            return run();
        } catch (RemoteException e) {
            throw new CliException(e.getMessage());
        }
    }

    abstract int run() throws RemoteException, InterruptedException;

    final ParameterException misunderstood(String why) {
        return new ParameterException(spec.commandLine(), why);
    }

    final Folders folders() {
        return Folders.of(options().contextFile());
    }

    final Path pathOf(String given) {
        if (given.isEmpty() || Link.isMeant(given)) {
            throw misunderstood("name the folder first, then its container or link");
        }
        return Path.of(given).toAbsolutePath().normalize();
    }

    /** The options that name this command's cloud, whatever context is current later. */
    final List<String> cloudOptions() {
        if (options().context().isPresent()) {
            return List.of("--context=" + options().context().get().name());
        }
        if (options().installed().filter(node -> node.directory().equals(InstalledNode.SYSTEM_DIRECTORY)).isPresent()) {
            return List.of("--context=" + Contexts.LOCAL);
        }
        return options().givenEndpoints().isEmpty() ? List.of("--data=" + options().data().toAbsolutePath().normalize())
                : options().givenEndpoints().stream().map(url -> "--endpoint=" + url).toList();
    }

    /** Another cloud may have a container of the same name. */
    final Folder inThisCloud(Folder remembered) {
        if (!remembered.cloud().isEmpty() && Collections.disjoint(remembered.cloud(), cloudOptions())) {
            throw new CliException(remembered + " is synced with another cloud; add " + String.join(" ", remembered.cloud()));
        }
        return remembered;
    }

    /** Empty if the target is a container. */
    static Optional<Link> linkOf(String target) {
        try {
            if (target.startsWith(Folder.FILE)) {
                return Optional.of(Link.parse(Files.readString(Path.of(target.substring(Folder.FILE.length())))));
            }
            return Optional.of(target).filter(Link::isMeant).map(Link::parse);
        } catch (IOException e) {
            throw new CliException("cannot read the link in " + target.substring(Folder.FILE.length()) + ": " + e);
        } catch (IllegalArgumentException e) {
            throw new CliException(e.getMessage());
        }
    }

    /** Asks the cloud, unless the folder has a link. Only a failure that is UNREACHABLE may pass by itself. */
    final SyncConnection connectionOf(Folder folder) throws RemoteException {
        Optional<Link> link = linkOf(folder.target());
        if (link.isPresent()) {
            return new SyncConnection(
                    link.get().location(), link.get().access(folder.via(), options().trust()), new SyncConnection.ByLink());
        }
        prepareClients();
        try {
            return SyncConnection.toContainer(folder, admin, login);
        } catch (CliException e) {
            throw new RemoteException(RemoteException.Reason.UNREACHABLE, e.getMessage());
        } catch (AdminException e) {
            throw new RemoteException(e.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR ? RemoteException.Reason.UNREACHABLE
                    : RemoteException.Reason.REFUSED, e.getMessage() + " (" + e.code() + ")");
        } catch (IllegalArgumentException e) {
            throw new RemoteException(RemoteException.Reason.REFUSED, e.getMessage());
        }
    }

    private synchronized void prepareClients() {
        if (admin == null) {
            admin = admin();
            login = usesLogin() ? Optional.of(new StorageLogin(loginFile(), admin, System::currentTimeMillis)) : login;
        }
    }

    /** It finds other nodes and credentials after a failure, but never another place. */
    final Connection connect(Folder folder, SyncConnection syncConnection) {
        Folder settled = folder.withTarget(folder.target(), syncConnection.location().account());
        return new Connection(syncConnection.location(), syncConnection.access(), () -> {
            try {
                return Optional.of(connectionOf(settled)).filter(now -> now.location().equals(syncConnection.location()))
                        .map(SyncConnection::access);
            } catch (RemoteException | CliException untold) {
                // The request that follows takes the old way, and its failure is reported.
                return Optional.empty();
            }
        });
    }

    /** Names are anybody's text. */
    static String oneLine(String text) {
        return Console.plain(text).replace('\n', ' ');
    }

    /** As a word of a command that the user may paste into a shell. */
    static String quoted(Object word) {
        return ShellQuoting.quoteIfNeeded(oneLine(word.toString()));
    }
}
