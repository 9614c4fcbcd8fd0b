package io.lazuli.cli.deployment;

import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The options of {@code deploy} and {@code diff} for images and compose files. */
final class ImageFlags {

    static final List<String> OF_IMAGE = List.of("--image", "--port", "--kind", "--entrypoint", "--user", "--workdir");
    static final List<String> OF_COMPOSE = List.of("--web", "--profile", "--without", "--as-volume");

    private static final int MAX_PORT = 65_535;

    enum Kind { WEB, WORKER, JOB }

    @Option(names = "--image", paramLabel = "REFERENCE",
            description = "An image of a registry, such as nginx:1.27. With an archive, one of its images.")
    String image;

    @Option(names = "--port", paramLabel = "PORT", description = "The image is a web role that serves HTTP on this port.")
    String port;

    @Option(names = "--kind", paramLabel = "web|worker|job", description = "The kind of the image's role, and its name.")
    Kind kind;

    @Option(names = "--entrypoint", paramLabel = "PROGRAM", description = "Run this instead of the image's entrypoint.")
    String entrypoint;

    @Option(names = "--user", paramLabel = "USER[:GROUP]", description = "Run the image as this user.")
    String user;

    @Option(names = "--workdir", paramLabel = "PATH", description = "Run the image in this directory.")
    String workdir;

    @Option(names = "--registry-secret", paramLabel = "NAME", description = "The project's secret with the registry's login.")
    String registrySecret = "";

    @Option(names = "--web", paramLabel = "SERVICE:PORT[/PATH]|none",
            description = "A public service of a compose file, and the port on which it serves HTTP inside; may be repeated.")
    List<String> web = List.of();

    @Option(names = "--without", paramLabel = "SERVICE", description = "Leave a service of a compose file out; may be repeated.")
    List<String> without = List.of();

    @Option(names = "--as-volume", paramLabel = "FOLDER",
            description = "Make a folder that a compose file mounts a volume, which begins with its files; may be repeated.")
    List<String> asVolumes = List.of();

    @Option(names = "--profile", paramLabel = "NAME", description = "Turn a profile of a compose file on; may be repeated.")
    List<String> profiles = List.of();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** @param source null if only {@code --image} names the application */
    record Arguments(String source, List<String> command) {}

    /** Tells the source from the command, which follows {@code --}. The first word is null if there is none. */
    Arguments arguments(String first, List<String> rest) {
        List<String> words = Stream.concat(Stream.ofNullable(first), rest.stream()).toList();
        List<String> line = spec.root().commandLine().getParseResult().expandedArgs();
        int afterDashes = line.contains("--") ? line.size() - line.indexOf("--") - 1 : 0;
        int sources = Math.max(words.size() - afterDashes, image == null ? 1 : 0);
        if (sources > words.size()) {
            throw new ParameterException(spec.commandLine(),
                    "Missing required parameter: 'FOLDER|FILE|SAMPLE'; 'lazuli deploy .' deploys the current folder");
        }
        if (sources > 1) {
            throw new UnmatchedArgumentException(spec.commandLine(), rest);
        }
        return new Arguments(sources == 0 ? null : first, words.subList(sources, words.size()));
    }

    /** All arguments of the program, as they were given. */
    List<String> commandLine() {
        return spec.root().commandLine().getParseResult().originalArgs();
    }

    /** Refuses those of these options that are given. */
    void refuse(List<String> options, String purpose) {
        options.stream().filter(spec.commandLine().getParseResult()::hasMatchedOption).findFirst().ifPresent(option -> {
            throw new CliException(option + " is only for " + purpose);
        });
    }

    void refuseThoseOfImage(Arguments given, String purpose) {
        refuse(OF_IMAGE, purpose);
        if (!given.command().isEmpty()) {
            throw new CliException("a command after -- is only for " + purpose);
        }
    }

    static int port(String text) {
        if (!text.matches("[1-9]\\d{0,4}") || Integer.parseInt(text) > MAX_PORT) {
            throw new CliException("'" + text + "' is no port; give only the number on which the program listens inside");
        }
        return Integer.parseInt(text);
    }
}
