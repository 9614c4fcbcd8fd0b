package io.lazuli.host.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.host.StartFailure;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.role.ImageOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;

/** Replaces {@code $(secret:KEY)} in one pass, so no value is expanded again. A text with another key stays. Pure. */
public final class EmbeddedSecrets {

    public static final EmbeddedSecrets NONE = new EmbeddedSecrets(Map.of());
    /** A larger file is mounted as it is. */
    public static final int MAX_FILE_BYTES = 1 << 20;

    /** Linux passes no longer variable or argument to a program. */
    private static final int MAX_TEXT_CHARS = 128 << 10;
    private static final int MAX_RENDERED_FILE_BYTES = 2 * MAX_FILE_BYTES;

    private final Map<String, String> secrets;

    private EmbeddedSecrets(Map<String, String> secrets) {
        this.secrets = secrets;
    }

    /** It replaces nothing for a role without {@code embed-secrets}. @param secrets the values of its secret settings */
    public static EmbeddedSecrets of(ImageOptions role, Map<String, String> secrets) {
        return role.container().embedsSecrets() ? new EmbeddedSecrets(Map.copyOf(secrets)) : NONE;
    }

    public boolean isEmpty() {
        return secrets.isEmpty();
    }

    /** The secret settings among them stay as they are. */
    Map<String, String> inSettings(Map<String, String> settings) {
        Map<String, String> rendered = new HashMap<>(settings);
        rendered.replaceAll((name, value) -> secrets.containsKey(name) ? value : replace(
                "its setting " + name, value, MAX_TEXT_CHARS, UnaryOperator.identity(), UnaryOperator.identity()));
        return rendered;
    }

    /** It also replaces {@code $(NAME)}, as {@link ProgramCommand#expand} does. */
    String inWord(String word, Map<String, String> environment) {
        return replace("a word of its commands", word, MAX_TEXT_CHARS, rest -> ProgramCommand.expand(rest, environment),
                UnaryOperator.identity());
    }

    /** The values are written in UTF-8, and all other bytes stay. It is empty if nothing changes. */
    public Optional<byte[]> inFile(String name, byte[] content) {
        String text = new String(content, ISO_8859_1);
        String rendered = replace("'" + name + "' of the package", text, MAX_RENDERED_FILE_BYTES, UnaryOperator.identity(),
                value -> new String(value.getBytes(UTF_8), ISO_8859_1));
        return rendered.equals(text) ? Optional.empty() : Optional.of(rendered.getBytes(ISO_8859_1));
    }

    private String replace(
            String subject, String text, int maxChars, UnaryOperator<String> ofRest, UnaryOperator<String> ofValue) {
        StringBuilder rendered = new StringBuilder();
        int next = 0;
        for (Matcher reference = Secrets.REFERENCE.matcher(text); reference.find(); ) {
            String value = secrets.get(reference.group(1));
            if (value != null) {
                rendered.append(ofRest.apply(text.substring(next, reference.start()))).append(ofValue.apply(value));
                next = reference.end();
                if (rendered.length() + text.length() - next > maxChars) {
                    throw new StartFailure(StartFailure.Kind.LASTING,
                            ContainerShell.printable(subject) + " has more than " + maxChars + " bytes with its secrets");
                }
            }
        }
        return rendered.append(ofRest.apply(text.substring(next))).toString();
    }
}
