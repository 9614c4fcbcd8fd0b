package io.lazuli.cli.backup;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What encrypts the keys and secrets in a backup. */
final class PassphraseOption {

    @Option(names = "--passphrase-file", paramLabel = "FILE",
            description = "Its first line encrypts the keys and secrets in the backup (default: $LAZULI_BACKUP_PASSPHRASE).")
    private Path file;

    Optional<String> read(Map<String, String> environment) {
        return SecretText.of(file, environment.get("LAZULI_BACKUP_PASSPHRASE"));
    }
}
