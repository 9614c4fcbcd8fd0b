package io.lazuli.builder.work;

import io.lazuli.host.log.Mask;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.config.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hides secrets, and the settings that {@code lazuli config} masks, in the texts of a build. Immutable.
 *
 * @param values are hidden wherever they stand
 * @param inContext find the values that are too common for that, such as {@code 1}, after their names or as passwords of URLs
 */
record BuildMask(Mask values, List<Pattern> inContext) {

    private static final Pattern COMMON = Pattern.compile("(?is).{0,3}|true|false|none|null|[0-9]{4,5}");

    static BuildMask of(BuildJob job) {
        return new BuildMask(Mask.of(job.secretValues()), List.of()).and(job.settings());
    }

    /** Adds those of the settings that are masked. */
    BuildMask and(Map<String, String> settings) {
        List<String> searched = new ArrayList<>();
        List<Pattern> patterns = new ArrayList<>(inContext);
        settings.forEach((name, given) -> {
            String value = given.strip();
            if (!Secrets.isMasked(name, given)) {
                return;
            }
            if (COMMON.matcher(value).matches()) {
                String quoted = Pattern.quote(value);
                patterns.add(Pattern.compile("(\\b" + Pattern.quote(name) + "=[\"']?)" + quoted + "(?!\\w)"
                        + "|(://(?:[^/\\s:@]{0,100}:)?)" + quoted + "(?=@)"));
            } else {
                Stream.concat(Stream.of(value, escaped(value), given.replaceAll("[\\p{Cc}\\p{Cf}]", "?")), value.lines())
                        .map(String::strip).filter(part -> !COMMON.matcher(part).matches()).forEach(searched::add);
            }
        });
        return new BuildMask(values.and(Mask.of(searched)), List.copyOf(patterns));
    }

    /** As JSON and the errors of buildah quote it. */
    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    String apply(String text) {
        String masked = values.apply(text);
        for (Pattern pattern : inContext) {
            masked = pattern.matcher(masked).replaceAll("$1$2" + Redactor.HIDDEN);
        }
        return masked;
    }
}
