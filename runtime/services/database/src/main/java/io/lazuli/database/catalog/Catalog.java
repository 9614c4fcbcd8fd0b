package io.lazuli.database.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.api.ApiException;
import io.lazuli.api.Name;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.database.model.StoredJson;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * All databases of the cloud, as one stored document. Pure. A change is refused by a {@link DatabaseException}.
 *
 * @param serial the greatest that a definition has got
 * @param nodes what all definitions carry, except the deleted ones
 * @param entries a deleted one stays until its supervisor knows of that
 * @param allowedExtensions sorted. All definitions carry them too. The stored form leaves out the default list
 */
public record Catalog(long serial, NodeOrders nodes, List<CatalogEntry> entries,
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = DefaultList.class) List<String> allowedExtensions) {

    public static final String DOCUMENT = "databases";
    public static final Catalog EMPTY = new Catalog(0, NodeOrders.NONE, List.of());

    /** Each is up to three servers, with their ports and memory. */
    public static final int MAX_DATABASES = 100;

    /** With hidden and deleted ones. */
    static final int MAX_ENTRIES = 3 * MAX_DATABASES;

    private static final Set<String> BUILT_IN = Set.of("postgres", "template0", "template1");
    private static final int MAX_EXTENSIONS = 64;

    /** Jackson leaves out a value that equals this. */
    static final class DefaultList {
        @Override
        public boolean equals(Object value) {
            return DatabaseOptions.DEFAULT_EXTENSIONS.equals(value);
        }

        @Override
        public int hashCode() {
            return DatabaseOptions.DEFAULT_EXTENSIONS.hashCode();
        }
    }

    public Catalog {
        allowedExtensions = allowedExtensions == null ? DatabaseOptions.DEFAULT_EXTENSIONS : allowedExtensions;
    }

    public Catalog(long serial, NodeOrders nodes, List<CatalogEntry> entries) {
        this(serial, nodes, entries, DatabaseOptions.DEFAULT_EXTENSIONS);
    }

    public static Catalog of(Optional<String> text) {
        return text.map(stored -> StoredJson.read(stored, Catalog.class)).orElse(EMPTY);
    }

    public String text() {
        return StoredJson.write(this);
    }

    /** Sorted by name. */
    public List<CatalogEntry> all(Life life) {
        return entries.stream().filter(entry -> entry.life() == life).sorted(Comparator.comparing(CatalogEntry::name)).toList();
    }

    /** The live one. */
    public Optional<CatalogEntry> named(String name) {
        return entries.stream().filter(entry -> entry.life() == Life.LIVE && entry.name().equals(name)).findAny();
    }

    /** A live or hidden one. */
    Optional<CatalogEntry> find(String id) {
        return entries.stream().filter(entry -> entry.life() != Life.DELETED && entry.id().equals(id)).findAny();
    }

    CatalogEntry get(String id) {
        return find(id).orElseThrow(() -> new DatabaseException(Reason.NOT_FOUND, "the database has been deleted"));
    }

    static void checkName(String name) {
        try {
            Name.DATABASE.checked(name);
        } catch (ApiException e) {
            throw new DatabaseException(Reason.INVALID, e.getMessage());
        }
        if (BUILT_IN.contains(name)) {
            throw new DatabaseException(Reason.INVALID,
                    "every PostgreSQL server has a database '" + name + "' of its own; choose another name");
        }
        if (Definition.owner(name).startsWith("pg_")) {
            throw new DatabaseException(Reason.INVALID, "the owner of '" + name + "' would be the role " + Definition.owner(name)
                    + ", but PostgreSQL reserves the roles that begin with pg_; choose another name");
        }
    }

    /** The entry gets the next serial and the orders on nodes. */
    public Catalog added(CatalogEntry entry) {
        checkName(entry.name());
        if (entries.stream().anyMatch(known -> known.id().equals(entry.id()))) {
            return this;
        }
        if (entry.life() == Life.LIVE) {
            requireRoomFor(entry.name());
        }
        if (entries.size() >= MAX_ENTRIES) {
            throw new DatabaseException(Reason.BUSY, "too many databases are being restored or deleted; try again later");
        }
        return redefined(entry, entry.life());
    }

    Catalog published(String id, boolean replace) {
        CatalogEntry entry = get(id);
        if (entry.life() == Life.LIVE) {
            return this;
        }
        Catalog freed = named(entry.name()).filter(former -> replace && former.project().equals(entry.project()))
                .map(former -> deleted(former.id())).orElse(this);
        freed.requireRoomFor(entry.name());
        return freed.redefined(entry, Life.LIVE);
    }

    Catalog deleted(String id) {
        return find(id).map(entry -> redefined(entry, Life.DELETED)).orElse(this);
    }

    Catalog discarded(String id) {
        return find(id).filter(entry -> entry.life() == Life.HIDDEN).isPresent() ? deleted(id) : this;
    }

    /** Forgets those of the ids that are deleted. */
    Catalog without(Set<String> ids) {
        return new Catalog(serial, nodes,
                entries.stream().filter(entry -> entry.life() != Life.DELETED || !ids.contains(entry.id())).toList(),
                allowedExtensions);
    }

    Catalog ordered(NodeOrders orders) {
        return orders.equals(nodes) ? this : new Catalog(serial, orders, entries, allowedExtensions).allRedefined();
    }

    Catalog allowing(String extension, boolean allowed) {
        List<String> next = Stream.concat(allowedExtensions.stream(), Stream.of(extension))
                .filter(each -> allowed || !each.equals(extension)).distinct().sorted().toList();
        if (next.size() > MAX_EXTENSIONS) {
            throw new DatabaseException(Reason.CONFLICT, "the list can have at most " + MAX_EXTENSIONS + " extensions");
        }
        return next.equals(allowedExtensions) ? this : new Catalog(serial, nodes, entries, next).allRedefined();
    }

    private Catalog allRedefined() {
        Catalog next = this;
        for (Life life : List.of(Life.HIDDEN, Life.LIVE)) {
            for (CatalogEntry entry : all(life)) {
                next = next.redefined(entry, life);
            }
        }
        return next;
    }

    /** Its definition gets the next serial if anything differs. */
    Catalog changed(String id, UnaryOperator<CatalogEntry> change) {
        CatalogEntry next = change.apply(get(id));
        return next.equals(get(id)) ? this : redefined(next, next.life());
    }

    /** A restore has copied the logins of the database that it will replace. */
    private void requireNoRestoreOver(CatalogEntry entry) {
        if (all(Life.HIDDEN).stream().anyMatch(next -> next.name().equals(entry.name()))) {
            throw new DatabaseException(Reason.CONFLICT,
                    "a restore is about to replace database '" + entry.name() + "' with the present passwords; roll after it");
        }
    }

    /**
     * Gives the idle user a new password, unless another roll has taken a step since the entry was seen.
     *
     * @param login empty for the owner, here and below
     */
    Catalog rollBegun(CatalogEntry seen, String login, String sealed, String verifier) {
        CatalogEntry entry = get(seen.id());
        LoginPasswords present = entry.passwordsOf(login);
        if (!present.isAtSameStep(seen.passwordsOf(login))) {
            return this;
        }
        requireNoRestoreOver(entry);
        int idle = present.idleIndex();
        return redefined(entry.withVerifiers(login, verifiers -> replaced(verifiers, idle, verifier)).withPasswords(login,
                new LoginPasswords(present.version(), replaced(present.sealed(), idle, sealed), serial + 1)), entry.life());
    }

    /** Makes the idle user the current one. The servers must have applied the {@code rollSerial} that was seen. */
    Catalog rollEnded(CatalogEntry seen, String login) {
        CatalogEntry entry = get(seen.id());
        LoginPasswords present = entry.passwordsOf(login);
        return present.rollSerial() != 0 && present.isAtSameStep(seen.passwordsOf(login))
                ? with(entry.withPasswords(login, new LoginPasswords(present.version() + 1, present.sealed(), 0))) : this;
    }

    /** Stores the same passwords in another form, unless they have changed since the entry was seen. */
    Catalog resealed(CatalogEntry seen, String login, List<String> sealed) {
        LoginPasswords former = seen.passwordsOf(login);
        return find(seen.id()).filter(entry -> entry.logins().contains(login) && entry.passwordsOf(login).equals(former))
                .map(entry -> with(entry.withPasswords(login, new LoginPasswords(former.version(), sealed, former.rollSerial()))))
                .orElse(this);
    }

    static DatabaseException taken(String name) {
        return new DatabaseException(Reason.EXISTS, "there is a database '" + name + "' in this cloud already");
    }

    void requireRoomFor(String name) {
        if (named(name).isPresent()) {
            throw taken(name);
        }
        if (all(Life.LIVE).size() >= MAX_DATABASES) {
            throw new DatabaseException(Reason.CONFLICT, "a cloud can have at most " + MAX_DATABASES + " databases");
        }
    }

    private Catalog redefined(CatalogEntry entry, Life life) {
        return with(entry.with(entry.options().withAllowedExtensions(allowedExtensions)).redefined(serial + 1, life, nodes));
    }

    private Catalog with(CatalogEntry entry) {
        return new Catalog(Math.max(serial, entry.definition().serial()), nodes,
                Stream.concat(entries.stream().filter(other -> !other.id().equals(entry.id())), Stream.of(entry)).toList(),
                allowedExtensions);
    }

    private static List<String> replaced(List<String> pair, int index, String value) {
        return index == 0 ? List.of(value, pair.getLast()) : List.of(pair.getFirst(), value);
    }
}
