package io.lazuli.cli.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.GlobalOptions;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.files.AdminTokenFile;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine.Option;

/** What {@code init}, {@code join} and {@code leave} share. */
abstract class InstallCommand extends CloudCommand {

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    abstract void run(NodeLayout layout) throws IOException;

    @Override
    public final Integer call() {
        if (!options().givenEndpoints().isEmpty()) {
            throw new CliException("this command works on this machine, and takes no --endpoint");
        }
        try {
            run(layoutOf(options(), directory().root()));
        } catch (IOException | UncheckedIOException e) {
            throw new CliException(e + "; correct that, and repeat the command");
        }
        return 0;
    }

    static NodeLayout layoutOf(GlobalOptions options, Path directory) {
        boolean named = options.givenData().isPresent() || !options.environment().getOrDefault("LAZULI_DATA", "").isBlank();
        return !named && System.getProperty("user.name").equals("root") ? NodeLayout.SYSTEM : NodeLayout.below(directory);
    }

    /** Serves the standard ports if the cloud uses them. Returns what the operator must know, in whole lines. */
    final String setUpEdge(NodeLayout layout, AdminClient admin) throws IOException {
        Optional<EdgeSetup> setup =
                layout.system() ? EdgeSetup.of(new InstalledNode(layout.home(), options().environment())) : Optional.empty();
        if (setup.isEmpty()) {
            return "";
        }
        setup.get().machine().check(true);
        setup.get().machine().checkThatAddressIsFree(address -> EdgeSetup.isHeld(address, admin));
        progress("installing the service lazuli-edge");
        String advice = setup.get().install();
        setup.get().awaitReady(admin);
        return advice;
    }

    final void warn(String warning) {
        warnings.add(warning);
        if (!json) {
            console().note("lazuli: warning: " + warning);
        }
    }

    final void progress(String text) {
        if (!json) {
            console().progress(text);
        }
    }

    final void report(ObjectNode result, String text) {
        if (json) {
            warnings.forEach(result.putArray("warnings")::add);
            printJson(result);
        } else {
            console().print(Console.plain(text));
        }
    }

    static Path distribution() {
        return Optional.ofNullable(System.getProperty("lazuli.home")).map(Path::of).orElseThrow(
                () -> new CliException("only the launcher script can start nodes; run this command with runtime/bin/lazuli"));
    }

    /** A client with the node's own admin token. */
    static AdminClient adminAt(List<String> endpoints, NodeLayout layout) throws IOException {
        return new AdminClient(endpoints, AdminTokenFile.read(layout.cloudFile(AdminTokenFile.NAME)),
                new Trust(List.of(layout.cloudFile(CaDirectory.AUTHORITIES))), layout.home().toString());
    }
}
