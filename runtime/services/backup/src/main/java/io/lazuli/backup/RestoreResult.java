package io.lazuli.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.api.backup.ItemKind;
import java.util.List;
import java.util.Map;

/**
 * @param restored by this run
 * @param skippedItems finished by an earlier, interrupted run
 * @param keptAccounts existed and were left as they are, with their keys and settings
 * @param withoutSecrets accounts and deployments that were restored without their keys or secrets, such as {@code account shop}
 * @param deployments the names of those that were restored, by this run or the interrupted one
 * @param pausedHubs likewise the hubs, each as {@code ACCOUNT/NAME}. The hub of a deployment is in the cloud's own account, and
 *     has only its name. The JSON is left out if there are none
 * @param archives likewise the names of the databases of which an archive was restored
 * @param keptArchives likewise those of which an archive was left out, because the cloud has all its times
 * @param leftOutArchives likewise why archives that only came along could not be restored, by their {@code DATABASE/ID}
 * @param missing likewise what the database of a partial restore lacks
 * @param volumes likewise what has become of each volume of these deployments, by its name
 */
public record RestoreResult(Generation generation, Map<ItemKind, Totals> restored, long skippedItems, List<String> keptAccounts,
        List<String> withoutSecrets, List<String> deployments,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> pausedHubs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> archives,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> keptArchives,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> leftOutArchives,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> missing,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> volumes) {}
