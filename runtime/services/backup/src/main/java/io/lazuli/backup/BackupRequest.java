package io.lazuli.backup;

import java.util.List;
import java.util.Optional;

/**
 * @param accounts empty for the whole cloud; else only these accounts, without deployments and billing
 * @param passphrase encrypts keys and secrets; without one they are left out
 * @param rateBytesPerSecond bounds what is read from the cloud; 0 for no bound
 */
public record BackupRequest(List<String> accounts, Optional<String> passphrase, long rateBytesPerSecond) {

    public BackupRequest {
        accounts = accounts.stream().distinct().sorted().toList();
    }

    @Override
    public String toString() {
        return "BackupRequest" + accounts;
    }
}
