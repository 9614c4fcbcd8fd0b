package io.lazuli.database.model;

import java.util.List;

/**
 * What the last probe has read from a server. It is some seconds old.
 *
 * @param version such as {@code 15.4}. It is empty while nothing is known
 * @param maxConnections of users
 * @param oldestTransactionSeconds of users
 * @param transactionIdAge of the oldest transaction or multixact that is not frozen. PostgreSQL refuses writes near 2^31
 * @param extensions those that the users' database has, sorted
 * @param localeVersions of the libraries from which this server takes letters and order. It is empty for the locale C
 * @param staleIndexes some that were built with other versions of those libraries
 * @param weakCommits the statements by which the owner has set that commits wait for no standby
 * @param grantedLogins the ids of the {@link ExtraLogin}s that have their rights
 * @param waysAroundPolicies some views and partitions through which such a login reads what a policy hides
 */
public record ServerFacts(String version, boolean sandboxed, int maxConnections, long oldestTransactionSeconds,
        long transactionIdAge, List<String> extensions, String localeVersions, List<String> staleIndexes,
        List<String> weakCommits, List<String> grantedLogins, List<String> waysAroundPolicies) {

    public static final ServerFacts NONE =
            new ServerFacts("", false, 0, 0, 0, List.of(), "", List.of(), List.of(), List.of(), List.of());

    public boolean areKnown() {
        return !version.isEmpty();
    }
}
