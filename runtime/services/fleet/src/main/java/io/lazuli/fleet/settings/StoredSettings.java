package io.lazuli.fleet.settings;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The cloud's settings in the store: one document with the revision, a space, and the sealed settings file. It blocks. */
record StoredSettings(Documents documents, Keyring keyring) {

    static final String DOCUMENT = "cloud-settings";

    private static final int MAX_ATTEMPTS = 10;

    /** @param settings empty if there are none, or if they were lost with a master key */
    private record Stored(String text, long revision, boolean sealed, Optional<SettingsFile> settings) {}

    Optional<SettingsFile> present() {
        return read().settings();
    }

    /** Empty if the store has none, and this node's copy cannot stand in, because it is missing or has missed a change. */
    Optional<SettingsFile> readOrSeed(Optional<SettingsFile> copy) {
        Stored stored = read();
        Optional<SettingsFile> settings = stored.settings().or(() -> copy.filter(own -> own.revision() >= stored.revision()));
        boolean needsWrite = stored.settings().isEmpty() || (!stored.sealed() && keyring.generation() > 0);
        return settings.isPresent() && needsWrite && !replace(stored, settings.get()) ? read().settings() : settings;
    }

    /**
     * Changes the settings atomically.
     *
     * @param copy stands in if the store has none
     * @param change is called again after a conflict
     */
    SettingsFile change(SettingsFile copy, UnaryOperator<SettingsFile> change) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Stored stored = read();
            SettingsFile next = change.apply(
                    stored.settings().orElse(new SettingsFile(Math.max(copy.revision(), stored.revision()), copy.settings())));
            if (stored.settings().equals(Optional.of(next)) || replace(stored, next)) {
                return next;
            }
        }
        throw ApiException.busy("too many changes of the settings at once");
    }

    private boolean replace(Stored before, SettingsFile next) {
        String text = next.revision() + " " + Blocking.await(keyring.seal(DOCUMENT, next.text()));
        return text.equals(Blocking.await(
                documents.update(DOCUMENT, present -> present.filter(other -> !other.equals(before.text())).orElse(text))));
    }

    private Stored read() {
        String text = Blocking.await(documents.read(DOCUMENT)).orElse("");
        String[] parts = text.split(" ", 2);
        return text.isEmpty() ? new Stored(text, 0, false, Optional.empty())
                : new Stored(text, Long.parseLong(parts[0]), Keyring.isSealed(parts[1]), open(parts[1]));
    }

    private Optional<SettingsFile> open(String sealed) {
        try {
            return SettingsFile.parse(Blocking.await(keyring.open(DOCUMENT, sealed)));
        } catch (KeyringException e) {
            if (e.reason() != KeyringException.Reason.LOST) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
