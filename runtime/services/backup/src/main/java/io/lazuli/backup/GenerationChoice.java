package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.backup.Manifests.Found;
import java.util.List;
import java.util.function.Predicate;

/** Which generation a restore takes. Where it could be one that the caller did not mean, the caller must say more. */
final class GenerationChoice {

    private GenerationChoice() {}

    static Found of(Manifests manifests, RestoreRequest request) {
        request.generation().map(manifests.whyUnreadable()::get).ifPresent(problem -> {
            throw new BackupException(Reason.FAILED, problem + "; 'lazuli backup list DEST' shows the others");
        });
        List<Found> all = manifests.readable();
        if (all.isEmpty()) {
            throw new BackupException(Reason.FAILED, manifests.whyUnreadable().values().stream().findFirst()
                    .map(problem -> problem + "; this destination has no other that can be read").orElse("there is no backup"));
        }
        List<Found> left = all;
        if (request.generation().isPresent()) {
            String id = request.generation().get();
            left = narrow(left, found -> found.id().equals(id),
                    "there is no generation '" + id + "'; the newest is " + all.getLast().id());
        }
        List<String> clouds = left.stream().map(found -> found.manifest().cloud()).distinct().sorted().toList();
        if (request.cloud().isPresent()) {
            String cloud = request.cloud().get();
            left = narrow(left, found -> found.manifest().cloud().equals(cloud),
                    "no generation is of the cloud '" + cloud + "', only of " + String.join(", ", clouds));
        } else if (clouds.size() > 1) {
            throw new BackupException(Reason.FAILED,
                    "there are backups of several clouds (" + String.join(", ", clouds) + "): name the cloud or the generation");
        }
        Found chosen = endedInTime(holding(left, request), request).getLast();
        if (request.generation().isEmpty()) {
            refuseIfANewerIsUnreadable(manifests, chosen, request);
        }
        return chosen;
    }

    private static List<Found> holding(List<Found> generations, RestoreRequest request) {
        if (request.accounts().isEmpty()) {
            List<Found> whole = generations.stream().filter(found -> found.manifest().selection().isEmpty()).toList();
            if (whole.isEmpty()) {
                refuseIfTheNewestLacksAccounts(generations);
            }
            return whole.isEmpty() ? generations : whole;
        }
        return narrow(generations, found -> found.manifest().accounts().containsAll(request.accounts()),
                "no generation holds the account " + String.join(" together with ", request.accounts()) + "; "
                        + generations.getLast().id() + " holds " + Examples.of(generations.getLast().manifest().accounts()));
    }

    private static void refuseIfTheNewestLacksAccounts(List<Found> generations) {
        List<String> accounts =
                generations.stream().flatMap(found -> found.manifest().accounts().stream()).distinct().sorted().toList();
        if (!generations.getLast().manifest().accounts().containsAll(accounts)) {
            throw new BackupException(Reason.FAILED, "there is no backup of the whole cloud, only those of single accounts ("
                    + Examples.of(accounts) + "): name the account or the generation");
        }
    }

    private static List<Found> endedInTime(List<Found> generations, RestoreRequest request) {
        return request.at().map(at -> narrow(generations, found -> !found.manifest().end().isAfter(at),
                "no generation had ended at " + at + "; the oldest ended at " + generations.getFirst().manifest().to()))
                .orElse(generations);
    }

    private static void refuseIfANewerIsUnreadable(Manifests manifests, Found chosen, RestoreRequest request) {
        manifests.whyUnreadable().forEach((id, problem) -> {
            String time = Manifests.timeOf(id);
            boolean isInTime = request.at().map(at -> time.compareTo(Manifests.timeOf(at)) <= 0).orElse(true);
            if (isInTime && time.compareTo(Manifests.timeOf(chosen.id())) >= 0) {
                throw new BackupException(
                        Reason.FAILED, problem + "; to restore the one before, add --generation " + chosen.id());
            }
        });
    }

    private static List<Found> narrow(List<Found> generations, Predicate<Found> fits, String ifNone) {
        List<Found> left = generations.stream().filter(fits).toList();
        if (left.isEmpty()) {
            throw new BackupException(Reason.FAILED, ifNone);
        }
        return left;
    }
}
