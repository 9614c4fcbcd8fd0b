package io.lazuli.database.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.database.model.ExtraLogin;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One database in the {@link Catalog}. This is a stored form.
 *
 * @param passwords of the two logins, as {@link Passwords} has sealed them. One that is not known is empty
 * @param rollSerial of the definition that has brought the idle login its next password; 0 unless a roll is under way
 * @param requestId of the request that has created it; it may be empty
 * @param extraPasswords by the names of its {@link ExtraLogin}s. The stored form leaves it out while it is empty
 */
public record CatalogEntry(Definition definition, long createdMillis, int passwordVersion, List<String> passwords,
        long rollSerial, String requestId,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, LoginPasswords> extraPasswords) {

    public CatalogEntry {
        extraPasswords = extraPasswords == null ? Map.of() : extraPasswords;
    }

    public CatalogEntry(Definition definition, long createdMillis, int passwordVersion, List<String> passwords, long rollSerial,
            String requestId) {
        this(definition, createdMillis, passwordVersion, passwords, rollSerial, requestId, Map.of());
    }

    public DatabaseOptions options() {
        return definition.options();
    }

    public String id() {
        return definition.id();
    }

    public String name() {
        return definition.name();
    }

    public String project() {
        return definition.project();
    }

    public Life life() {
        return definition.life();
    }

    /** The names of its {@link ExtraLogin}s, after the empty name that stands for the owner. */
    List<String> logins() {
        return Stream.concat(Stream.of(""), options().logins().stream().map(ExtraLogin::name)).toList();
    }

    /** @throws DatabaseException if it has no such login */
    LoginPasswords passwordsOf(String login) {
        if (!logins().contains(login)) {
            throw new DatabaseException(
                    DatabaseException.Reason.NOT_FOUND, "database '" + name() + "' has no login '" + login + "'");
        }
        return login.isEmpty() ? new LoginPasswords(passwordVersion, passwords, rollSerial)
                : extraPasswords.getOrDefault(login, LoginPasswords.LOST);
    }

    public Databases.Entry summary() {
        return new Databases.Entry(definition, createdMillis, passwordVersion,
                logins().stream().skip(1).collect(Collectors.toMap(login -> login, login -> passwordsOf(login).version())));
    }

    CatalogEntry redefined(long serial, Life life, NodeOrders nodes) {
        return with(new Definition(id(), serial, name(), project(), definition.majorVersion(), life, definition.verifiers(),
                definition.seedNode(), nodes, options()));
    }

    /** The passwords of logins that the options lack go. */
    CatalogEntry with(DatabaseOptions next) {
        Map<String, LoginPasswords> kept = new TreeMap<>(extraPasswords);
        kept.keySet().removeIf(login -> next.login(login).isEmpty());
        return new CatalogEntry(definition.with(next), createdMillis, passwordVersion, passwords, rollSerial, requestId, kept);
    }

    CatalogEntry withPasswords(String login, LoginPasswords next) {
        if (login.isEmpty()) {
            return new CatalogEntry(
                    definition, createdMillis, next.version(), next.sealed(), next.rollSerial(), requestId, extraPasswords);
        }
        Map<String, LoginPasswords> all = new TreeMap<>(extraPasswords);
        all.put(login, next);
        return new CatalogEntry(definition, createdMillis, passwordVersion, passwords, rollSerial, requestId, all);
    }

    CatalogEntry withVerifiers(String login, UnaryOperator<List<String>> change) {
        if (!login.isEmpty()) {
            return with(options().withLogins(options().logins().stream().map(each -> each.name().equals(login)
                    ? each.withVerifiers(change.apply(each.verifiers())) : each).toList()));
        }
        return with(new Definition(id(), definition.serial(), name(), project(), definition.majorVersion(), life(),
                change.apply(definition.verifiers()), definition.seedNode(), definition.nodes(), options()));
    }

    CatalogEntry with(Definition next) {
        return new CatalogEntry(next, createdMillis, passwordVersion, passwords, rollSerial, requestId, extraPasswords);
    }

    /** Leaves out the passwords, which are in clear in a cloud without a master key. */
    @Override
    public String toString() {
        return definition.toString();
    }
}
