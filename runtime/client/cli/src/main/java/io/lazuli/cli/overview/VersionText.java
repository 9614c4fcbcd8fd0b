package io.lazuli.cli.overview;

import io.lazuli.api.fabric.UpdateApi.History;
import io.lazuli.api.fabric.UpdateApi.Version;
import io.lazuli.cli.build.BuildText;
import io.lazuli.cli.deployment.UpdateWatch;
import io.lazuli.cli.terminal.Age;
import java.util.Comparator;
import java.util.Optional;

/** The versions of a deployment in a few words. Pure. */
final class VersionText {

    private VersionText() {}

    static Optional<Version> newest(History history) {
        return history.versions().stream().max(Comparator.comparingInt(Version::version));
    }

    /** Such as {@code 5m ago: deploy, version 3, failed}. */
    static String change(Version version, long nowMillis) {
        return Age.of(nowMillis - version.atMillis()) + " ago: " + version.cause() + ", version " + version.version()
                + switch (version.outcome()) {
                    case "succeeded" -> "";
                    case "running" -> ", under way";
                    default -> ", " + version.outcome();
                };
    }

    /** The number, and what the version was made from if the history still has it. */
    static String origin(History history, int number) {
        return number + history.versions().stream().filter(one -> one.version() == number).findFirst()
                .map(one -> ", package " + UpdateWatch.shortDigest(one.packageDigest())
                        + (one.build() == null ? "" : ", build " + one.build())
                        + (one.commit() == null ? "" : ", commit " + BuildText.shortCommit(one.commit()))).orElse("");
    }
}
