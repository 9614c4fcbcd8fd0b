package io.lazuli.host.container;

import io.lazuli.host.StartFailure;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.RoleOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a container is started with: the image's configuration under the role's overrides. Touches no files.
 *
 * @param health with Docker's defaults filled in; its command is empty if there is no check
 */
public record ImageLaunch(
        List<String> arguments, Map<String, String> environment, String workingDirectory, int stopSignal,
        ImageConfig.HealthCheck health) {

    public static final String DEFAULT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private static final long DEFAULT_CHECK_MILLIS = 30_000;
    private static final int DEFAULT_RETRIES = 3;

    public ImageLaunch {
        // runc would print the value of such a variable.
        environment.forEach((name, value) -> {
            if (name.isEmpty() || (name + value).contains("\0")) {
                throw new StartFailure(StartFailure.Kind.LASTING,
                        "its variable '" + ContainerShell.printable(name) + "' has no name, or has the character NUL");
            }
        });
        if (arguments.isEmpty()) {
            throw new StartFailure(StartFailure.Kind.LASTING, "the image names no program; set 'command'");
        }
    }

    /**
     * @param defaults variables that the image may replace
     * @param given variables that replace the image's. They and the role's words get the secrets
     */
    public static ImageLaunch of(ImageConfig image, RoleOptions role, List<String> jobArguments, Map<String, String> defaults,
            Map<String, String> given, EmbeddedSecrets secrets) {
        Map<String, String> environment = new TreeMap<>(defaults);
        environment.put("PATH", DEFAULT_PATH);
        if (role.image().webPort() != 0) {
            environment.put("PORT", Integer.toString(role.image().webPort()));
        }
        environment.putAll(image.environment());
        environment.putAll(secrets.inSettings(given));
        UnaryOperator<List<String>> expand = words -> words.stream().map(word -> secrets.inWord(word, environment)).toList();
        ImageProcess own = role.image().process();
        List<String> arguments =
                new ArrayList<>(own.replacesEntrypoint() ? expand.apply(own.entrypoint()) : image.entrypoint());
        if (arguments.equals(List.of(""))) {
            arguments.clear();
        }
        arguments.addAll(
                role.command().isEmpty() && !own.replacesEntrypoint() ? image.command() : expand.apply(role.command()));
        arguments.addAll(jobArguments);
        String directory = firstGiven(own.workingDirectory(), image.workingDirectory());
        return new ImageLaunch(arguments, environment, directory.startsWith("/") ? directory : "/" + directory,
                StopSignal.numberOf(firstGiven(own.stopSignal(), image.stopSignal(), "TERM")),
                health(image.healthCheck(), role.image().health(), expand));
    }

    /** The first of its arguments: those of the image's entrypoint, or of the one that replaces it. */
    public List<String> entrypoint(ImageConfig image, ImageProcess own) {
        List<String> words = own.replacesEntrypoint() ? own.entrypoint() : image.entrypoint();
        return words.equals(List.of("")) ? List.of() : arguments.stream().limit(words.size()).toList();
    }

    public ImageLaunch withArguments(List<String> others) {
        return new ImageLaunch(others, environment, workingDirectory, stopSignal, health);
    }

    private static ImageConfig.HealthCheck health(
            ImageConfig.HealthCheck image, ImageHealth own, UnaryOperator<List<String>> expand) {
        return own.disabled() ? ImageConfig.HealthCheck.NONE : new ImageConfig.HealthCheck(
                own.command().isEmpty() ? image.command() : expand.apply(own.command()),
                firstPositive(own.intervalMillis(), image.intervalMillis(), DEFAULT_CHECK_MILLIS),
                firstPositive(own.timeoutMillis(), image.timeoutMillis(), DEFAULT_CHECK_MILLIS),
                firstPositive(own.startPeriodMillis(), image.startPeriodMillis()),
                (int) firstPositive(own.retries(), image.retries(), DEFAULT_RETRIES));
    }

    static String firstGiven(String... values) {
        return Stream.of(values).filter(value -> !value.isEmpty()).findFirst().orElse("");
    }

    private static long firstPositive(long... values) {
        return Arrays.stream(values).filter(value -> value > 0).findFirst().orElse(0);
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "ImageLaunch[" + arguments.getFirst() + "]";
    }
}
