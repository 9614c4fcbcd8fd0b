package io.lazuli.host.container;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns what runc or a failed image has said into a cause and a remedy. Pure. */
public final class ContainerErrors {

    private static final Pattern MESSAGE = Pattern.compile("level=(?:error|fatal) msg=\"(.*)\"");
    private static final Pattern PREAMBLE =
            Pattern.compile("(runc \\w+ failed|exec failed|unable to start container process|error during container init): ");
    private static final Pattern MISSING =
            Pattern.compile("exec: \"(.*?)\": .*(not found in \\$PATH|no such file or directory).*");
    private static final Pattern CHANGE_OF_USER = Pattern.compile("(?i)(chown|ownership|set(e|re|res)?[ug]id|(set|init) ?groups"
            + "|switching to|su-exec|set (user|group) id).{0,200}(invalid argument|not permitted|EINVAL|EPERM)");

    private ContainerErrors() {}

    static String ofStart(String output) {
        String cause = plain(output);
        return cause.isEmpty() ? "runc was killed"
                : cause + (cause.startsWith("the image has no") ? "; check 'entrypoint' and 'command'" : "");
    }

    /** The error of runc in an output, or else its last line. */
    static String plain(String output) {
        Matcher message = MESSAGE.matcher(output);
        String text = message.find() ? message.group(1).replace("\\\"", "\"") : output.strip().lines().reduce("", (a, b) -> b);
        text = ContainerShell.printable(PREAMBLE.matcher(text).replaceAll(""));
        Matcher missing = MISSING.matcher(text);
        return missing.matches() ? "the image has no program '" + missing.group(1) + "'" : text;
    }

    /**
     * Why a program has failed, if its output shows a cause that is peculiar to images.
     *
     * @param idsProblem why the node has no subordinate ids; empty if it has them
     */
    public static Optional<String> ofExit(String output, String idsProblem) {
        if (!idsProblem.isEmpty() && CHANGE_OF_USER.matcher(output).find()) {
            return Optional.of("it cannot change its user or a file's owner: " + idsProblem);
        }
        if (output.matches("exec .*: exec format error\\s*")) {
            return Optional.of("it is built for another processor, or is a script without '#!'");
        }
        return output.matches("exec .*: no such file or directory\\s*")
                ? Optional.of("the image lacks its interpreter or loader, or it is a script with Windows line ends")
                : Optional.empty();
    }
}
