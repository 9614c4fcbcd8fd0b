package io.lazuli.cli.sync;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.sync.Direction;
import io.lazuli.sync.SyncOptions;
import io.lazuli.sync.remote.Link;
import io.lazuli.sync.remote.RemoteLocation;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that say which folders are synced, and how. {@link SyncCommand} and {@link UnitCommand} share them. */
final class SyncArguments {

    private static final int MAX_FOLDERS = 12;
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    @Parameters(arity = "0..*", paramLabel = "DIR TARGET", parameterConsumer = PositionalConsumer.class, description = {
        "A folder, then CONTAINER[/PREFIX], a link, or file:FILE with a link. More pairs may follow.",
        "A single folder that was synced before needs no target."})
    private List<String> words = new ArrayList<>();

    @Option(names = "--account", paramLabel = "ACCOUNT",
            description = "The storage account (default: that of your data role, or the project's own).")
    private String account = "";

    @Option(names = "--only", paramLabel = "up|down", description = "Change only the container (up), or only the folder (down).")
    private Direction direction;

    @Option(names = "--ignore", paramLabel = "PATTERN",
            description = "Leave out these files, as DIR/.syncignore does; may be repeated.")
    private List<String> ignore = new ArrayList<>();

    @Option(names = "--device", paramLabel = "NAME",
            description = "This computer in the names of conflicts (default: its host name).")
    private String device;

    @Option(names = "--max-deletions", paramLabel = "N",
            description = "Ask before more deletions at once (default: " + SyncOptions.DEFAULT_DELETION_LIMIT + ").")
    private int maxDeletions = SyncOptions.DEFAULT_DELETION_LIMIT;

    @Option(names = "--via", paramLabel = "URL",
            description = "For a link: the blob port of another node, such as https://host:10000; may be repeated.")
    private List<String> via = new ArrayList<>();

    /** Takes the arguments that follow a folder at once, so that a container may be named like a command. */
    static final class PositionalConsumer implements IParameterConsumer {

        // picocli's interface has the Stack.
        @SuppressWarnings("JdkObsolete")
        @Override
        public void consumeParameters(Stack<String> rest, ArgSpec parameter, CommandSpec command) {
            List<String> all = new ArrayList<>(Optional.<List<String>>ofNullable(parameter.getValue()).orElse(List.of()));
            do {
                all.add(rest.pop());
            } while (!rest.isEmpty() && !rest.peek().startsWith("-"));
            parameter.setValue(all);
        }
    }

    List<Folder> folders(FolderCommand command) {
        check(command);
        if (words.size() == 1) {
            Path path = command.pathOf(words.getFirst());
            Folder known = command.inThisCloud(command.folders().find(path)
                    .orElseThrow(() -> command.misunderstood(path + " was not synced before; name its container after it")));
            direction = direction == null ? known.direction() : direction;
            ignore = Stream.concat(known.ignore().stream().filter(old -> !ignore.contains(old)), ignore.stream()).toList();
            via = via.isEmpty() ? known.via() : via;
            return checked(command, List.of(folder(command, path, known.target())));
        }
        direction = direction == null ? Direction.BOTH : direction;
        List<Folder> all = new ArrayList<>();
        for (int i = 0; i < words.size(); i += 2) {
            Folder folder = folder(command, command.pathOf(words.get(i)), words.get(i + 1));
            if (all.stream()
                    .anyMatch(other -> other.path().startsWith(folder.path()) || folder.path().startsWith(other.path()))) {
                throw command.misunderstood(folder + " overlaps another of the folders");
            }
            all.add(folder);
        }
        return checked(command, all);
    }

    /** A signature must reach no other cloud, and must not leave TLS. */
    private List<Folder> checked(FolderCommand command, List<Folder> all) {
        List<String> origins = all.stream().flatMap(folder -> FolderCommand.linkOf(folder.target()).stream())
                .map(Link::origin).distinct().toList();
        if (!via.isEmpty() && (origins.size() != 1
                || origins.getFirst().startsWith("https:") && via.stream().anyMatch(url -> url.startsWith("http:")))) {
            throw command.misunderstood("--via needs links that all have one host, and HTTPS if they have that");
        }
        return all;
    }

    private void check(FolderCommand command) {
        if (words.isEmpty() || words.size() > 1 && words.size() % 2 == 1) {
            throw command.misunderstood("each folder needs its container: lazuli sync DIR CONTAINER[/PREFIX]");
        }
        if (words.size() > 2 * MAX_FOLDERS) {
            throw command.misunderstood("one command takes at most " + MAX_FOLDERS + " folders");
        }
        if (maxDeletions < 0) {
            throw command.misunderstood("--max-deletions must be at least 0");
        }
        if (device != null && !device.matches("[\\p{L}\\p{N}][\\p{L}\\p{N} ._-]{0,39}")) {
            throw command.misunderstood("--device takes up to 40 letters, digits, blanks, dots and hyphens");
        }
        if (!via.stream().allMatch(url -> url.matches("https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?"))) {
            throw command.misunderstood("--via takes a URL without a path, such as https://host:10000");
        }
    }

    private Folder folder(FolderCommand command, Path path, String given) {
        String target = given.startsWith(Folder.FILE)
                ? Folder.FILE + Path.of(given.substring(Folder.FILE.length())).toAbsolutePath().normalize() : given;
        Optional<Folder> known = command.folders().find(path);
        boolean synced = known.filter(Folder::synced).isPresent();
        if (FolderCommand.linkOf(target).isPresent()) {
            return new Folder(path, target, "", List.copyOf(via), List.of(), synced, direction, ignore);
        }
        try {
            RemoteLocation.of(account, target);
        } catch (IllegalArgumentException e) {
            throw command.misunderstood(e.getMessage());
        }
        List<String> cloud = command.cloudOptions();
        // A role that the user gets in a second account must not stop a folder that works.
        String used = known.filter(before -> account.isEmpty() && before.target().equals(target)
                        && !Collections.disjoint(before.cloud(), cloud))
                .map(Folder::account).orElse(account);
        return new Folder(path, target, used, List.of(), cloud, synced, direction, ignore);
    }

    SyncOptions options(Folder folder) {
        return new SyncOptions(
                folder.path(), direction, device == null ? hostName() : device, ignore, maxDeletions, folder.synced());
    }

    boolean uploads() {
        return direction != Direction.DOWN;
    }

    /** The options that were given, for another command line. */
    List<String> asWords() {
        List<String> line = new ArrayList<>();
        if (!account.isEmpty()) {
            line.add("--account=" + account);
        }
        if (direction != Direction.BOTH) {
            line.add("--only=" + direction.name().toLowerCase(Locale.ROOT));
        }
        if (device != null) {
            line.add("--device=" + device);
        }
        if (maxDeletions != SyncOptions.DEFAULT_DELETION_LIMIT) {
            line.add("--max-deletions=" + maxDeletions);
        }
        ignore.forEach(pattern -> line.add("--ignore=" + pattern));
        via.forEach(url -> line.add("--via=" + url));
        return line;
    }

    /** On Linux this needs no DNS lookup. */
    private static String hostName() {
        try {
            String name = Files.isReadable(HOST_NAME) ? Files.readAllLines(HOST_NAME).getFirst()
                    : InetAddress.getLocalHost().getHostName();
            return name.split("\\.", 2)[0];
        } catch (IOException e) {
            throw new CliException("this computer does not tell its name; give one with --device");
        }
    }
}
