package io.lazuli.api.backup;

import java.time.Instant;

/**
 * @param id the same whenever the same selection of the same backup is restored, so that an interrupted restore goes on; 1 to
 *     100 characters of {@code a-z}, {@code 0-9} and {@code -}
 * @param backupTime the time from here to the restore counts for no expiry, retention or lifecycle rule
 * @param replace whether what exists under an item's name is replaced
 * @param partial whether a database may lack what cannot be loaded. {@link RestoreTarget#missing} tells what that is
 */
public record RestoreOptions(String id, Instant backupTime, boolean replace, boolean partial) {

    public RestoreOptions(String id, Instant backupTime, boolean replace) {
        this(id, backupTime, replace, false);
    }
}
