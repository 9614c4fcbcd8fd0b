package io.lazuli.cli.instance;

import io.lazuli.cli.terminal.CliException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Instances as commands name them: those of a deployment, those of a role, or one.
 *
 * @param role null for all
 * @param index null for all
 */
public record InstanceAddress(String deployment, String role, Integer index) {

    public static final String LABEL = "NAME[/ROLE[/INDEX]]";

    private static final Pattern FORM = Pattern.compile("([^/]+)(?:/([^/]+)(?:/([0-9]{1,5}))?)?");

    public static InstanceAddress parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new CliException(
                    "'" + text + "' should be NAME, NAME/ROLE or NAME/ROLE/INDEX, for example word-count/counter/0");
        }
        String index = parts.group(3);
        return new InstanceAddress(parts.group(1), parts.group(2), index == null ? null : Integer.valueOf(index));
    }

    /** @param instance {@code role/index} */
    boolean covers(String instance) {
        return role == null || (index == null ? instance.startsWith(role + "/") : instance.equals(role + "/" + index));
    }
}
