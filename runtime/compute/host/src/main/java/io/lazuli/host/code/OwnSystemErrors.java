package io.lazuli.host.code;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Words the failures of a run with {@code actor-system = own}. */
final class OwnSystemErrors {

    private static final int MAX_CAUSES = 5;
    private static final String MISSING_CLASS = "(NoClassDefFoundError|ClassNotFoundException): org.apache.pekko.";
    private static final Pattern OF_CLUSTER = Pattern.compile(MISSING_CLASS + "cluster|'pekko\\.actor\\.provider' set to");
    private static final Pattern OF_LIBRARY = Pattern.compile(MISSING_CLASS);

    /** Typesafe Config gives the whole URL of a file. Only the name of a library tells the user something. */
    private static final Pattern FILE_LOCATION =
            Pattern.compile("(?<=application\\.conf) @ \\S+(?=: )|jar:file:\\S*/(?=[^/\\s]+!/)");

    private OwnSystemErrors() {}

    /** Pekko mostly names the key in an exception, and the reason in its cause. */
    static String withCauses(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause).limit(MAX_CAUSES)
                .map(cause -> FILE_LOCATION.matcher(Errors.describe(cause)).replaceAll(""))
                .reduce((text, cause) -> text.contains(cause) ? text : text + ": " + cause).orElseThrow();
    }

    /** Adds what to do if a module of Pekko is missing. */
    static String withAdvice(String error) {
        if (OF_CLUSTER.matcher(error).find()) {
            return Errors.cut("a role cannot use Pekko Cluster; use kind = entity in the place of Cluster Sharding: " + error);
        }
        return OF_LIBRARY.matcher(error).find()
                ? Errors.cut("the cloud does not have this module of Pekko; put its jar into the package's lib/: " + error)
                : error;
    }
}
