package io.lazuli.cli.diagnosis;

import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Numbers and foreign texts in the sentences of findings. */
public final class Words {

    private Words() {}

    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Others have written these texts, and no line of theirs may look like a finding. */
    public static String oneLine(String text) {
        return text.replaceAll("\\R|\\p{Cntrl}", " ");
    }

    /** Users have written the cause, and no line of theirs may look like a finding. */
    public static String problem(Trouble trouble) {
        String since = trouble.sinceMillis() == null ? ""
                : " (" + (TroubleApi.Kind.UPDATE.isOf(trouble) ? "begun " : "since ")
                        + Instant.ofEpochMilli(trouble.sinceMillis()).truncatedTo(ChronoUnit.SECONDS) + ")";
        return trouble.problem() + since
                + (trouble.cause().isEmpty() ? "" : ": " + oneLine(trouble.cause()));
    }

    public static String span(long millis) {
        Duration span = Duration.ofMillis(Math.abs(millis));
        if (span.toSeconds() < 2) {
            return span.toMillis() + " ms";
        }
        if (span.toMinutes() < 2) {
            return Math.round(span.toMillis() / 1e3) + " s";
        }
        if (span.toHours() < 2) {
            return Math.round(span.toSeconds() / 60.0) + " minutes";
        }
        return span.toDays() < 2
                ? Math.round(span.toMinutes() / 60.0) + " hours" : Math.round(span.toHours() / 24.0) + " days";
    }

    public static String micros(long micros) {
        return String.format(Locale.ROOT, "%.1f ms", micros / 1e3);
    }
}
