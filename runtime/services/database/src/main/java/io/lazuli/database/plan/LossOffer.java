package io.lazuli.database.plan;

import io.lazuli.database.model.DatabaseStatus;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The sentence that offers to go on without the last commits. Supervisors of all versions have the same words. Pure. */
public final class LossOffer {

    private static final String START = "If that is lost for good, lazuli database promote ";
    private static final Pattern OFFER = Pattern.compile(Pattern.quote(START) + ".*");

    private LossOffer() {}

    static String of(String database) {
        return START + database + " --accept-loss goes on with the best copy that is left.";
    }

    /** The silent nodes whose commits the status offers to give up. */
    public static Set<String> nodesAtStake(DatabaseStatus status) {
        return status.health() != DatabaseStatus.Health.WAITING ? Set.of() : status.copies().stream()
                .filter(copy -> copy.votes() && copy.role() == DatabaseStatus.Role.AWAY).map(DatabaseStatus.Copy::node)
                .collect(Collectors.toSet());
    }

    public static DatabaseStatus withheld(DatabaseStatus status) {
        return new DatabaseStatus(status.id(), status.health(), status.appliedSerial(), status.epoch(), status.primary(),
                status.failovers(), status.wantedCopies(), status.room(), status.copies(), status.problems().stream()
                        .map(problem -> OFFER.matcher(problem).replaceFirst("'lazuli status' tells which nodes still run."))
                        .toList());
    }
}
