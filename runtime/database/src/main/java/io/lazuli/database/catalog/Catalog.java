package io.lazuli.database.catalog;

import io.lazuli.api.ApiException;
import io.lazuli.api.Name;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.database.model.StoredJson;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All databases of the cloud, as one stored document. Pure. A change is refused by a {@link DatabaseException}.
 *
 * @param serial the greatest that a definition has got
 * @param nodes what all definitions carry, except the deleted ones
 * @param entries a deleted one stays until its supervisor knows of that
 */
public record Catalog(long serial, NodeOrders nodes, List<CatalogEntry> entries) {

    public static final String DOCUMENT = "databases";
    public static final Catalog EMPTY = new Catalog(0, NodeOrders.NONE, List.of());

    /** Each is up to three servers, with their ports and memory. */
    public static final int MAX_DATABASES = 100;

    /** With hidden and deleted ones. */
    static final int MAX_ENTRIES = 3 * MAX_DATABASES;

    private static final Set<String> BUILT_IN = Set.of("postgres", "template0", "template1");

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
                entries.stream().filter(entry -> entry.life() != Life.DELETED || !ids.contains(entry.id())).toList());
    }

    Catalog ordered(NodeOrders orders) {
        if (orders.equals(nodes)) {
            return this;
        }
        Catalog next = new Catalog(serial, orders, entries);
        for (Life life : List.of(Life.HIDDEN, Life.LIVE)) {
            for (CatalogEntry entry : all(life)) {
                next = next.redefined(entry, life);
            }
        }
        return next;
    }

    /** Gives the idle login a new password, unless another roll has taken a step since the entry was seen. */
    Catalog rollBegun(CatalogEntry seen, String sealed, String verifier) {
        CatalogEntry entry = get(seen.id());
        if (!isAtSameStep(entry, seen)) {
            return this;
        }
        if (all(Life.HIDDEN).stream().anyMatch(next -> next.name().equals(entry.name()))) {
            throw new DatabaseException(Reason.CONFLICT,
                    "a restore is about to replace database '" + entry.name() + "' with the present passwords; roll after it");
        }
        int idle = entry.idleIndex();
        return with(entry.withPasswords(entry.passwordVersion(), replaced(entry.passwords(), idle, sealed), serial + 1)
                .redefined(serial + 1, entry.life(), replaced(entry.definition().verifiers(), idle, verifier), nodes));
    }

    /** Makes the idle login the current one. The servers must have applied the {@code rollSerial} that was seen. */
    Catalog rollEnded(CatalogEntry seen) {
        CatalogEntry entry = get(seen.id());
        return entry.rollSerial() != 0 && isAtSameStep(entry, seen)
                ? with(entry.withPasswords(entry.passwordVersion() + 1, entry.passwords(), 0)) : this;
    }

    /** Stores the same passwords in another form, unless they have changed since the entry was seen. */
    Catalog resealed(CatalogEntry seen, List<String> sealed) {
        return find(seen.id()).filter(entry -> entry.passwords().equals(seen.passwords()))
                .map(entry -> with(entry.withPasswords(entry.passwordVersion(), sealed, entry.rollSerial()))).orElse(this);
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
        return with(entry.redefined(serial + 1, life, entry.definition().verifiers(), nodes));
    }

    private Catalog with(CatalogEntry entry) {
        return new Catalog(Math.max(serial, entry.definition().serial()), nodes,
                Stream.concat(entries.stream().filter(other -> !other.id().equals(entry.id())), Stream.of(entry)).toList());
    }

    private static boolean isAtSameStep(CatalogEntry one, CatalogEntry other) {
        return one.passwordVersion() == other.passwordVersion() && one.rollSerial() == other.rollSerial();
    }

    private static List<String> replaced(List<String> pair, int index, String value) {
        return index == 0 ? List.of(value, pair.getLast()) : List.of(pair.getFirst(), value);
    }
}
