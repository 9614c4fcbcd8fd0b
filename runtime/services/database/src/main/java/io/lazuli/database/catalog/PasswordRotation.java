package io.lazuli.database.catalog;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.service.databases.DatabaseUsers;
import java.time.Duration;
import java.util.List;

/**
 * Rotates the password of a login by alternating between its two users. It blocks.
 *
 * <pre>
 * store a new password for the idle user ▶ wait until the servers have it ▶ store that this user is the current one
 * </pre>
 *
 * <p>The current password works at every step. The next request finishes a roll that was interrupted, and requests that overlap
 * make one roll together.
 */
record PasswordRotation(StoredCatalog catalog, Passwords passwords) {

    /**
     * Returns the entry with a later version of the password than the one that was seen.
     *
     * @param login empty for the owner
     * @param users the deployments that have the login
     */
    CatalogEntry roll(CatalogEntry seen, String login, List<DatabaseUsers.User> users, Duration limit) {
        CatalogEntry begun = begin(seen, login, users);
        int seenVersion = seen.passwordsOf(login).version();
        if (begun.passwordsOf(login).version() > seenVersion) {
            return begun;
        }
        if (catalog.await(begun, limit, status -> status.appliedSerial() >= begun.passwordsOf(login).rollSerial())) {
            CatalogEntry ended = catalog.change(stored -> stored.rollEnded(begun, login)).get(seen.id());
            if (ended.passwordsOf(login).version() > seenVersion) {
                return ended;
            }
        }
        throw new DatabaseException(Reason.BUSY, "the servers of database '" + seen.name()
                + "' have not taken the new password yet, so the current one stays in use; roll again to finish");
    }

    private CatalogEntry begin(CatalogEntry seen, String login, List<DatabaseUsers.User> users) {
        LoginPasswords present = seen.passwordsOf(login);
        List<String> known = passwords.open(seen, login).passwords();
        if (present.rollSerial() != 0 && !known.get(present.idleIndex()).isEmpty()) {
            return seen;
        }
        List<String> behind = users.stream().filter(user -> user.oldestPasswordVersion() < present.version())
                .map(DatabaseUsers.User::deployment).toList();
        // Nobody can catch up with a password that is lost.
        if (!behind.isEmpty() && !known.get(present.activeIndex()).isEmpty()) {
            throw new DatabaseException(Reason.CONFLICT, "a roll would end the former password of database '" + seen.name()
                    + "', with which these deployments still run: " + String.join(", ", behind)
                    + "; wait for their updates and jobs, or run 'lazuli restart NAME'");
        }
        if (catalog.status(seen).filter(DatabaseStatus::serves).isEmpty()) {
            throw new DatabaseException(Reason.BUSY, "database '" + seen.name() + "' does not serve now, so its passwords stay");
        }
        String password = Passwords.random();
        String sealed = passwords.seal(seen.name(), password);
        String verifier = Passwords.verifier(password);
        return catalog.change(stored -> stored.rollBegun(seen, login, sealed, verifier)).get(seen.id());
    }
}
