package io.lazuli.cli.sync;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.TimeText;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.SyncStatus;
import io.lazuli.sync.remote.Connection;
import io.lazuli.sync.remote.HttpRemote;
import io.lazuli.sync.remote.Versions;
import io.lazuli.sync.remote.Versions.History;
import io.lazuli.sync.remote.Versions.Version;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "restore", description = {
    "Lists the versions of a file or of a folder's files, or brings them back, deleted files too.",
    "It changes the container, and sync brings the files here. What it replaces is kept as a version. It deletes nothing."})
final class RestoreFilesCommand extends FolderCommand {

    @Parameters(paramLabel = "PATH", description = "A file or folder in a synced folder. It need not exist.")
    private String given;

    @Option(names = "--at", paramLabel = "TIME", description = "Bring back what was there then, such as '2030-01-31 14:00'.")
    private String at;

    @Option(names = "--id", paramLabel = "VERSION", description = "Bring back this version of a file.")
    private String id;

    @Option(names = "--dry-run", description = "Tell what would come back, and change nothing.")
    private boolean dryRun;

    @Option(names = "--json", description = "Print each version as a line of JSON.")
    private boolean json;

    private int found;
    private int restored;
    private int failed;

    @Override
    int run() throws RemoteException {
        if (at != null && id != null) {
            throw misunderstood("give either --at or --id");
        }
        Optional<Instant> time = Optional.ofNullable(at).map(text -> TimeText.latestOf("--at", text, ZoneId.systemDefault()));
        Path path = pathOf(given);
        Folder folder = inThisCloud(folders().around(path));
        String name = folder.nameOf(path);
        try (Connection connection = connect(folder, connectionOf(folder))) {
            Versions versions = new Versions(connection);
            if (at == null && id == null) {
                versions.visit(name, this::list);
            } else {
                if (!dryRun) {
                    new HttpRemote(connection).keepVersions();
                }
                versions.visit(name, history -> restore(versions, history, time.isPresent() ? history.at(time.get())
                        : history.versions().stream().filter(one -> history.name().equals(name) && one.id().equals(id))
                                .findAny()));
            }
        }
        if (found == 0) {
            throw new CliException("the cloud has no " + (at == null && id == null ? "" : "such ") + "version of " + path);
        }
        if ((at != null || id != null) && !dryRun && !json) {
            boolean follows = restored == 0 || Folders.status(folder.path()).filter(SyncStatus::running).isPresent();
            console().print("Restored " + restored + (restored == 1 ? " file." : " files.")
                    + (follows ? "" : " They come here with the next sync."));
        }
        return failed == 0 ? 0 : Outcome.PROBLEMS.exitStatus();
    }

    private void list(History history) {
        found++;
        if (json) {
            history.versions().forEach(version -> printJsonLine(describe(history, version)));
            return;
        }
        console().print(oneLine(history.name() + (history.current().isPresent() ? "" : " (deleted)")));
        history.versions().reversed().stream().filter(Version::usable).map(version -> "  %s  %9s  %s%s".formatted(
                        written(version), ByteCount.of(version.lengthBytes()), version.current() ? "current" : version.id(),
                        version.name().equals(history.name()) ? "" : "  as " + version.name()))
                .forEach(line -> console().print(oneLine(line)));
    }

    private void restore(Versions versions, History history, Optional<Version> wanted) throws RemoteException {
        found += wanted.isPresent() ? 1 : 0;
        if (wanted.filter(version -> version.usable() && !version.current()).isEmpty()) {
            return;
        }
        try {
            if (!dryRun) {
                versions.restore(history, wanted.get());
            }
        } catch (RemoteException e) {
            if (e.reason() == RemoteException.Reason.UNREACHABLE) {
                throw e;
            }
            failed++;
            console().note(oneLine("lazuli: not restored: " + history.name() + ": " + e.getMessage()));
            return;
        }
        restored++;
        if (json) {
            printJsonLine(describe(history, wanted.get()).put("restored", !dryRun));
        } else {
            console().print(oneLine((dryRun ? "Would restore " : "Restored ") + history.name() + " of " + written(wanted.get())));
        }
    }

    private static String written(Version version) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault())
                .format(version.written());
    }

    private static ObjectNode describe(History history, Version version) {
        ObjectNode line = JsonNodeFactory.instance.objectNode().put("path", history.name()).put("id", version.id())
                .put("current", version.current()).put("bytes", version.lengthBytes())
                .put("writtenAtMillis", version.written().toEpochMilli())
                .put("replacedAtMillis", version.replaced().map(Instant::toEpochMilli).orElse(null));
        return version.name().equals(history.name()) ? line : line.put("earlierPath", version.name());
    }
}
