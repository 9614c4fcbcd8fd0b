package io.lazuli.database.catalog;

import io.lazuli.database.model.Databases;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.postgresql.util.PasswordUtil;

/** Makes, seals and opens the passwords of logins. A sealed one is bound to its database's name. The methods block. */
public record Passwords(Keyring keyring) {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int PASSWORD_BYTES = 20;
    private static final int SALT_BYTES = 16;

    /** PostgreSQL's default. More would slow each connection, and a random password needs none. */
    private static final int SCRAM_ITERATIONS = 4_096;

    /** It needs no escapes in URLs, shells and files of properties. */
    static String random() {
        return HexFormat.of().formatHex(randomBytes(PASSWORD_BYTES));
    }

    static String verifier(String password) {
        return PasswordUtil.encodeScramSha256(password.toCharArray(), SCRAM_ITERATIONS, randomBytes(SALT_BYTES));
    }

    String seal(String database, String password) {
        return Blocking.await(keyring.seal(context(database), password));
    }

    /**
     * A password that is lost is empty.
     *
     * @param login empty for the owner
     */
    public Databases.Logins open(CatalogEntry entry, String login) {
        LoginPasswords stored = entry.passwordsOf(login);
        return new Databases.Logins(stored.version(), stored.sealed().stream().map(each -> open(entry.name(), each)).toList());
    }

    /** Gives one of the entry's logins these passwords, and new ones where they are empty. */
    CatalogEntry give(CatalogEntry entry, String login, Optional<Databases.Logins> given) {
        List<String> clear = given.map(Databases.Logins::passwords).orElse(List.of("", "")).stream()
                .map(password -> password.isEmpty() ? random() : password).toList();
        return entry.withVerifiers(login, former -> clear.stream().map(Passwords::verifier).toList())
                .withPasswords(login, new LoginPasswords(given.map(Databases.Logins::passwordVersion).orElse(1),
                        clear.stream().map(password -> seal(entry.name(), password)).toList(), 0));
    }

    /** The login's passwords, of which those that were stored before the cloud had a master key are sealed. */
    List<String> resealed(CatalogEntry entry, String login) {
        return entry.passwordsOf(login).sealed().stream()
                .map(stored -> keyring.generation() == 0 || stored.isEmpty() || Keyring.isSealed(stored)
                        ? stored : seal(entry.name(), open(entry.name(), stored))).toList();
    }

    private String open(String database, String stored) {
        try {
            return stored.isEmpty() ? "" : Blocking.await(keyring.open(context(database), stored));
        } catch (KeyringException e) {
            if (e.reason() != KeyringException.Reason.LOST) {
                throw e;
            }
            return "";
        }
    }

    private static String context(String database) {
        return "database/" + database;
    }

    static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
