package io.lazuli.backup;

import java.util.List;

/**
 * All is well if there is no damage.
 *
 * @param generations the ids of all that were checked
 * @param advice for a person, in lines: which backups are damaged, what they have lost, and what to do; empty if all is well
 */
public record VerifyResult(List<String> generations, long readBytes, List<Damage> damages, String advice) {

    /**
     * @param file its name in the destination
     * @param generations the ids of those that cannot be restored whole because of it; may be empty
     */
    public record Damage(String file, String problem, List<String> generations) {}
}
