package io.lazuli.cli.sync;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.sync.SyncStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "unit", description = {
    "Prints a unit with which systemd or launchd keeps these folders in sync.",
    "It has no secret: a link is put into a file that only you can read."})
final class UnitCommand extends FolderCommand {

    /** They tell where the JDK, the contexts and the sign-ins are. A service manager does not have them. */
    private static final List<String> VARIABLES = List.of("LAZULI_JAVA_HOME", "JAVA_HOME", "XDG_CONFIG_HOME", "LAZULI_CACHE");

    enum Manager { SYSTEMD, LAUNCHD }

    @Mixin
    private SyncArguments arguments;

    @Option(names = "--for", paramLabel = "systemd|launchd", description = "The service manager (default: that of this system).")
    private Manager manager = System.getProperty("os.name").startsWith("Mac") ? Manager.LAUNCHD : Manager.SYSTEMD;

    @Override
    int run() {
        List<Folder> all = arguments.folders(this);
        if (all.stream().anyMatch(folder -> !folder.cloud().isEmpty()) && needsTokenOfThisCommand()) {
            throw new CliException("a unit holds no token; run 'lazuli login' first, or keep the token in a context");
        }
        List<String> command = new ArrayList<>(List.of(System.getProperty("lazuli.launcher", "/usr/bin/lazuli"), "sync"));
        for (Folder folder : all) {
            // Its link would replace that of the unit which runs now.
            linkOf(folder.target()).flatMap(link -> Folders.status(folder.path()).map(SyncStatus::address)
                    .filter(address -> !address.isEmpty() && !address.equals(link.location().toString()))).ifPresent(address -> {
                        throw new CliException(folder + " is synced with " + address + ", and the link leads elsewhere");
                    });
            command.add(folder.path().toString());
            command.add((folder.cloud().isEmpty() ? folders().save(folder) : folder).target());
        }
        command.addAll(arguments.asWords());
        command.add("--wait-for-answers");
        command.addAll(cloudOptions());
        options().givenCa().ifPresent(file -> command.add("--ca=" + file));
        options().givenProject().ifPresent(project -> command.add("--project=" + project));
        Map<String, String> environment = new HashMap<>(options().environment());
        Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
        environment.keySet().retainAll(VARIABLES);
        Unit unit = new Unit(command, environment);
        console().print(switch (manager) {
            case SYSTEMD -> unit.forSystemd();
            case LAUNCHD -> unit.forLaunchd(home.resolve("Library/Logs/lazuli-sync.log"));
        });
        return 0;
    }

    private boolean needsTokenOfThisCommand() {
        boolean inContext = options().context().flatMap(choice -> choice.context().token()).isPresent();
        return options().givenToken().isPresent()
                || !usesLogin() && !inContext && !options().endpoints().isEmpty() && options().token().isPresent();
    }
}
