package io.lazuli.builder.docker;

import io.lazuli.packing.dockerfile.SourcePattern;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * buildah's error for a {@code COPY} or {@code ADD} whose sources are all patterns without a match.
 *
 * @param line as buildah has printed it
 */
record UnmatchedError(List<SourcePattern> patterns, String line) {

    /** Earlier versions quote the patterns, and later ones do not. */
    private static final Pattern ERROR = Pattern.compile("Error: building at STEP \"(?:COPY|ADD) (?:--(?!from=)\\S++ )*+"
            + "(?:--from=(?<from>\\S++))?+.*copier: stat: "
            + "(?:\\[\"(?<quoted>.*)\"]: no such file or directory|globs \\[(?<plain>.*)] matched nothing)");

    static Optional<UnmatchedError> parse(String line) {
        Matcher error = ERROR.matcher(line);
        if (!error.matches()) {
            return Optional.empty();
        }
        String from = Optional.ofNullable(error.group("from")).orElse("");
        Stream<String> globs = error.group("quoted") == null ? Stream.of(error.group("plain").split(" (?=/)", -1))
                : Stream.of(error.group("quoted").split("\" \"", -1)).map(glob -> glob.replaceAll("\\\\([\\\\\"])", "$1"));
        return Optional.of(new UnmatchedError(globs.map(glob -> new SourcePattern(from, glob)).toList(), line));
    }
}
