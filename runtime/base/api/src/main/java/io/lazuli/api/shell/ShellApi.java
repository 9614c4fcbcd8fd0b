package io.lazuli.api.shell;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.fabric.JobApi.RunOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Commands with input and output. Each is a WebSocket whose binary messages are {@link ShellFrame}s. */
public final class ShellApi {

    public static final Endpoint<Run, byte[]> RUN = Endpoint.get(
            "/deployments/{name}/roles/{role}/shell", Permission.OPERATE, Run.class, byte[].class,
            "Starts an interactive run, and becomes the WebSocket of its input and output").on(Target.DEPLOYMENT)
            .revealing(Reveals.DATA).by(Endpoint.Transport.OPAQUE).answering(101);

    public static final Endpoint<Exec, byte[]> EXEC = Endpoint.get(
            "/deployments/{name}/roles/{role}/instances/{index}/exec", Permission.OPERATE, Exec.class, byte[].class,
            "Starts a command beside an instance, and becomes the WebSocket of its input and output").on(Target.DEPLOYMENT)
            .revealing(Reveals.DATA).by(Endpoint.Transport.OPAQUE).answering(101);

    /** Each side sends a frame at least so often. */
    public static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);
    /** A side that has heard nothing for so many intervals ends the shell. */
    public static final int MAX_SILENT_INTERVALS = 12;
    /** The names that a type of terminal may have. */
    public static final Pattern TERM = Pattern.compile("\\w[\\w.+-]{0,63}");

    private ShellApi() {}

    public record Run(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.ROLE) String role, @InQuery Invocation invocation,
            @InQuery(name = "secret", value = "A further setting, as key=name of a secret") List<String> secrets,
            @InQuery(value = "The index of the instance whose volumes the run uses", fallback = "0") @Range Integer instance) {}

    public record Exec(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.ROLE) String role, @InPath @Range int index,
            @InQuery Invocation invocation) {}

    public record Invocation(
            @InQuery("The program, and then each argument") List<String> command,
            @InQuery("The type of the terminal, as in TERM. Without it the command gets pipes") String term,
            @InQuery(fallback = "80") @Range(max = Character.MAX_VALUE) Integer columns,
            @InQuery(fallback = "24") @Range(max = Character.MAX_VALUE) Integer rows) {

        /** Why the cloud refuses it, for people. */
        public Optional<String> problem() {
            if (command.isEmpty() || command.getFirst().isBlank()) {
                return Optional.of("the command is missing; write it after --, as in '-- sh'");
            }
            if (command.size() > RunOptions.MAX_ARGUMENTS
                    || command.stream().mapToInt(String::length).sum() > RunOptions.MAX_ARGUMENT_CHARS) {
                return Optional.of("a command can have at most " + RunOptions.MAX_ARGUMENTS + " words of "
                        + RunOptions.MAX_ARGUMENT_CHARS + " characters together; send a longer script as the input of sh");
            }
            if (command.stream().anyMatch(word -> word.contains("\0"))) {
                return Optional.of("a command cannot have the character NUL");
            }
            return term == null || TERM.matcher(term).matches() ? Optional.empty()
                    : Optional.of("'term' must name a type of terminal, such as xterm-256color");
        }
    }
}
