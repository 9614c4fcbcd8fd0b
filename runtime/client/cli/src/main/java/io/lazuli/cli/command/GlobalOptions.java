package io.lazuli.cli.command;

import io.lazuli.cli.context.ContextChoice;
import io.lazuli.cli.context.ContextFile;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.terminal.Console;
import io.lazuli.net.client.Trust;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the command line says for every command. */
public interface GlobalOptions {

    /** The cloud's directory on this machine. */
    Path data();

    /** The directory that the command line names, if it does. */
    Optional<Path> givenData();

    /** Admin endpoints of the command line or the context; empty to use those of the cloud in {@link #data()}. */
    List<String> endpoints();

    List<String> givenEndpoints();

    /** The node whose cloud is meant if no endpoint or context is named, and {@link #data()} has no cloud of {@code up}. */
    Optional<InstalledNode> installed();

    /** What goes with {@link #endpoints()}; a local cloud's token is in its own configuration. */
    Optional<String> token();

    /** That of the command line. It goes before the token of a local cloud, too. */
    Optional<String> givenToken();

    /** That of the command line, or else of the context. If it is empty, a node takes the token's only one. */
    Optional<String> project();

    Optional<String> givenProject();

    /** The file that the command line names with the certificates of the cloud's CA. */
    Optional<Path> givenCa();

    /** The public roots, and the CA of the command line, of the context, or of the cloud of this machine. */
    Trust trust();

    /** Empty if the command works on the cloud of this machine, or on that of {@code --endpoint}. */
    Optional<ContextChoice> context();

    ContextFile contextFile();

    /** The variables that the command is run with. */
    Map<String, String> environment();

    Console console();

    List<CliService> services();

    /** Runs another command for the same cloud. It tells its failures itself. Returns its exit status. */
    int execute(String... command);

    /** The same for the cloud in that directory, without the options of this command. */
    int executeIn(Path directory, String... command);
}
