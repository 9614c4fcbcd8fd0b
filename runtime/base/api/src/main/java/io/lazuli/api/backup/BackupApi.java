package io.lazuli.api.backup;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.Nullable;
import io.lazuli.api.Permission;
import java.util.List;

/** What the cloud knows of its backups. No request chooses a place to write or read, and no reply has a secret. */
public final class BackupApi {

    public static final Endpoint<Empty, Status> STATUS = Endpoint.get(
            "/backups", Permission.OWN, Empty.class, Status.class, "Shows the latest backups and the configured destinations");

    public static final Endpoint<Empty, Health> HEALTH = Endpoint.get(
            "/backups/health", Permission.READ, Empty.class, Health.class, "Tells whether the data have a recent backup");

    public static final Endpoint<OfPlan, Run> RUN = Endpoint.post(
            "/backups/plans/{id}/run", Permission.OWN, OfPlan.class, Run.class, "Begins a backup to a configured destination")
            .answering(202);

    public static final Endpoint<OfPlan, Run> VERIFY = Endpoint.post(
            "/backups/plans/{id}/verify", Permission.OWN, OfPlan.class, Run.class, "Begins to verify a configured destination")
            .answering(202);

    public static final Endpoint<Report, Empty> RECORD = Endpoint.put(
            "/backups/records", Permission.OWN, Report.class, Empty.class, "Records a backup that a command has finished");

    private BackupApi() {}

    public record OfPlan(@InPath String id) {}

    public record Report(@InBody("The backup; 'by' and 'node' are ignored") Backup body) {}

    /**
     * One finished backup.
     *
     * @param takenAtMillis it holds all that was acknowledged before
     * @param by {@code schedule}, {@code request}, {@code command}, or {@code unknown} if a node found it in its destination
     * @param node has written or found it; empty for a command
     * @param accounts those that were selected; empty for the whole cloud
     * @param gaps the items whose data it lacks, such as {@code database shop}, and for each stale volume
     *     {@code any unstored writes of stale volume NAME}
     * @param secrets whether it holds keys and secrets, encrypted
     */
    public record Backup(String id, String cloud, long takenAtMillis, String by, String node, String destination,
            List<String> accounts, List<String> gaps, boolean secrets, long bytes) {

        public boolean coversCloud() {
            return accounts.isEmpty() && gaps.isEmpty();
        }
    }

    /** @param kind {@link #OVERDUE}, {@link #INCOMPLETE} or {@link #DAMAGED} */
    public record Problem(String kind, String problem, String consequence, String remedy) {

        public static final String OVERDUE = "overdue";
        public static final String INCOMPLETE = "incomplete";
        public static final String DAMAGED = "damaged";
    }

    /**
     * @param known false until all nodes have a version that records backups
     * @param lastTakenAtMillis of the newest backup of the whole cloud
     */
    public record Health(boolean known, @Nullable Long lastTakenAtMillis, List<Problem> problems) {}

    /**
     * The settings {@code lazuli.backup} of some nodes, without their secrets.
     *
     * @param schedule empty if backups are made only on request
     * @param secrets whether there is a passphrase
     */
    public record Plan(String id, String destination, String schedule, String timeZone, List<String> accounts, int keep,
            boolean secrets) {}

    /**
     * @param kind {@code backup} or {@code verify}
     * @param state {@code waiting} for a node, {@code running}, {@code succeeded} or {@code failed}. A verification that finds
     *     damage has succeeded. A backup that is written with gaps has failed
     * @param totalBytes 0 if it is not known
     */
    public record Run(String kind, boolean scheduled, String state, String node, long createdAtMillis, long doneBytes,
            long totalBytes, String error) {}

    /** @param generations how many cannot be restored whole because of it */
    public record Damage(String file, String problem, int generations) {}

    /** @param damages the worst of the {@code damagedFiles} */
    public record Verification(long endedAtMillis, int generations, long readBytes, int damagedFiles, List<Damage> damages,
            String advice) {}

    /**
     * @param available whether one of the nodes is up
     * @param run the present or the last one
     */
    public record PlanStatus(Plan plan, List<String> nodes, boolean available, @Nullable Long nextAtMillis, @Nullable Run run,
            @Nullable Verification verification) {}

    /**
     * @param last the newest backup of the whole cloud
     * @param recent the newest first, also partial ones and those that were pruned since
     */
    public record Status(Health health, @Nullable Backup last, List<PlanStatus> plans, List<Backup> recent) {}
}
