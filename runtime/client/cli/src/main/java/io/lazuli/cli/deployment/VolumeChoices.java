package io.lazuli.cli.deployment;

import static io.lazuli.kernel.config.ShellQuoting.quoteIfNeeded;

import io.lazuli.kernel.config.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the flags between which the cloud asks a person to choose into whole commands. Pure. */
final class VolumeChoices {

    private static final Pattern CHOICE = Pattern.compile("(?m)^  (--(?:no-)?volume .*)(  # [a-z ]+)$");
    private static final Pattern JOINED = Pattern.compile("(--(?:token|set|build-set|key)=)(.*)", Pattern.DOTALL);
    private static final List<String> WITH_PRIVATE_VALUE = List.of("--token", "--set", "--build-set", "--key");
    /** A shell refuses it, so nobody pastes it by mistake. */
    private static final String PLACEHOLDER = "<value>";

    private VolumeChoices() {}

    /**
     * Returns the refusal with a command in the place of each flag. Tokens, the values of settings and words that look like
     * secrets are left out.
     *
     * @param arguments of the command that was refused
     */
    static String asCommands(String refusal, List<String> arguments) {
        int dashes = arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
        List<String> before = new ArrayList<>(List.of("lazuli"));
        for (int at = 0; at < dashes; at++) {
            Matcher joined = JOINED.matcher(arguments.get(at));
            if (at > 0 && WITH_PRIVATE_VALUE.contains(arguments.get(at - 1))) {
                before.add(masked(arguments.get(at - 1), arguments.get(at)));
            } else {
                before.add(joined.matches()
                        ? joined.group(1) + masked(joined.group(1), joined.group(2)) : quoteIfNeeded(arguments.get(at)));
            }
        }
        StringBuilder after = new StringBuilder();
        for (int at = dashes; at < arguments.size(); at++) {
            String word = arguments.get(at);
            String option = at > dashes && arguments.get(at - 1).startsWith("-") ? arguments.get(at - 1) : "";
            boolean secret = Secrets.isSecret(word.contains("=") ? word.substring(0, word.indexOf('=')) : "", word)
                    || Secrets.isSecret(option, "");
            after.append(' ').append(secret ? PLACEHOLDER : quoteIfNeeded(word));
        }
        return CHOICE.matcher(refusal).replaceAll(choice ->
                Matcher.quoteReplacement("  " + String.join(" ", before) + " " + choice.group(1) + after + choice.group(2)));
    }

    private static String masked(String option, String value) {
        if (option.startsWith("--token")) {
            return PLACEHOLDER;
        }
        boolean shown = !value.contains("=") || (option.startsWith("--key") && !Secrets.isSecret(value, value));
        return shown ? quoteIfNeeded(value) : quoteIfNeeded(value.substring(0, value.indexOf('=') + 1)) + PLACEHOLDER;
    }
}
