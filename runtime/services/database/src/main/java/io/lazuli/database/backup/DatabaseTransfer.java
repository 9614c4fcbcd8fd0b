package io.lazuli.database.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.Resource;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.model.ServerSetting;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.model.Upstream;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One item for each database, whose entries are the pieces of one dump. A cursor names its job, so the pieces of two dumps never
 * mix. A restore loads a hidden database, which one write of the catalog then makes appear.
 */
final class DatabaseTransfer implements ItemTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseTransfer.class);
    private static final String DUMPED_NAME = "database";
    private static final String MAJOR_VERSION = "majorVersion";
    /** A hidden database has no job until it serves. */
    private static final Duration MAX_CREATION_TIME = Duration.ofMinutes(10);

    private final ServiceContext node;
    private final Databases databases;
    private final Supervisors supervisors;
    private final BackupJobClient jobs;
    /** The backup of each dump, by its job. A dump locks its tables, so it ends with its backup. */
    private final Map<String, FrozenRows> dumps = new ConcurrentHashMap<>();

    DatabaseTransfer(ServiceContext node) {
        this.node = node;
        this.databases = node.require(Databases.class);
        this.supervisors = node.require(Supervisors.class);
        this.jobs = new BackupJobClient(node.system());
    }

    @Override
    public boolean isInUse(FrozenRows rows) {
        return !databases.list().isEmpty();
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        return Page.last(databases.list().stream().map(entry -> item(entry.definition())).toList());
    }

    private Item item(Definition definition) {
        ObjectNode properties = TransferJson.object().put(Item.PROJECT, definition.project()).put(DUMPED_NAME, definition.name())
                .put(MAJOR_VERSION, definition.majorVersion());
        ItemOptions.write(definition.options().inheritable(), properties);
        return new Item(ItemKind.DATABASE, "", definition.name(), properties, ItemOptions.secrets(readableLogins(definition)),
                definition.id());
    }

    /** Passwords that were lost with the master key or the catalog must not cost the data their backup. */
    private Map<String, Databases.Logins> readableLogins(Definition definition) {
        Map<String, Databases.Logins> logins = new TreeMap<>();
        Stream.concat(Stream.of(""), definition.options().logins().stream().map(ExtraLogin::name)).forEach(login -> {
            try {
                logins.put(login, databases.logins(definition.id(), login));
            } catch (DatabaseException e) {
                if (e.isTemporary()) {
                    throw e;
                }
                LOG.warn("passwords of the database {} are left out: {}", definition.name(), e.getMessage());
            }
        });
        return logins;
    }

    /** A cursor is the next offset, a space and the handle. */
    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        try {
            if (cursor.isEmpty()) {
                return new Page<>(List.of(), "0 " + beginDump(rows, item).text());
            }
            String[] parts = cursor.split(" ", 2);
            return read(BackupJobClient.Handle.parse(parts[parts.length - 1]), Long.parseLong(parts[0]));
        } catch (BackupException e) {
            // GONE would say that the checkpoint has ended, and the whole backup would begin again.
            throw e.reason() == Reason.GONE ? new BackupException(Reason.FAILED, e.getMessage(), e) : e;
        }
    }

    private BackupJobClient.Handle beginDump(FrozenRows rows, Item item) {
        Definition definition = live(item).filter(found -> found.id().equals(item.location()))
                .orElseThrow(() -> new BackupException(Reason.FAILED, "it was deleted or replaced during the backup"));
        DatabaseStatus status = Blocking.await(supervisors.status(definition.id()));
        requireServing(status, status.health() == DatabaseStatus.Health.WAITING ? Reason.FAILED : Reason.BUSY);
        String job = UUID.randomUUID().toString();
        dumps.put(job, rows);
        return beginJob(job, definition, Optional.empty(), false);
    }

    private Page<Entry> read(BackupJobClient.Handle handle, long offset) {
        try {
            Piece piece = jobs.call(handle, new BackupJobRegistry.Read(offset)).piece().orElseThrow();
            if (piece.isLast()) {
                endDump(handle.job());
            }
            return new Page<>(List.of(piece.toEntry()), piece.isLast() ? "" : piece.endOffset() + " " + handle.text());
        } catch (BackupException e) {
            if (e.reason() == Reason.FAILED) {
                endDump(handle.job());
            }
            throw e;
        }
    }

    @Override
    public void release(FrozenRows rows) {
        dumps.keySet().stream().filter(job -> rows.equals(dumps.get(job))).forEach(this::endDump);
    }

    private void endDump(String job) {
        dumps.remove(job);
        jobs.end(job);
    }

    @Override
    public boolean exists(Item item) {
        return live(item).isPresent();
    }

    @Override
    public boolean isMadeBy(String handle, Item item) {
        return live(item).filter(found -> found.id().equals(BackupJobClient.Handle.parse(handle).job())).isPresent();
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        requireOwnName(item);
        databases.checkHidden(item.name(), item.properties().required(MAJOR_VERSION).asInt(), optionsOf(item));
        ItemOptions.passwords(item.secrets());
        if (options.partial() && (options.replace() || !node.formatLevel().hasReached(FormatLevel.DATABASE_OPTIONS))) {
            throw new BackupException(Reason.FAILED, options.replace() ? "a partial restore replaces nothing"
                    : "a partial restore needs format level " + FormatLevel.DATABASE_OPTIONS + "; finish the upgrade first");
        }
    }

    private void requireOwnName(Item item) {
        live(item).filter(found -> !found.project().equals(projectOf(item))).ifPresent(found -> {
            throw new BackupException(Reason.FAILED, "its name belongs to the project " + found.project() + " by now");
        });
    }

    /** A database that is replaced keeps its passwords, because running roles have them. */
    @Override
    public String begin(Item item, RestoreOptions options) {
        requireFreeName(item, options);
        check(item, options);
        discardHidden(earlier -> earlier.definition().name().equals(item.name()));
        Map<String, Databases.Logins> logins = ItemOptions.passwords(item.secrets());
        // A login that was made again under its name may be somebody else's, with other rights.
        live(item).ifPresent(present -> readableLogins(present).forEach((name, passwords) -> {
            if (present.options().login(name).map(ExtraLogin::id).equals(optionsOf(item).login(name).map(ExtraLogin::id))) {
                logins.put(name, passwords);
            }
        }));
        Definition hidden = databases.createHidden(item.name(), existingProjectOf(item),
                item.properties().required(MAJOR_VERSION).asInt(), optionsOf(item), logins).definition();
        Optional<String> dumpedName = Optional.of(item.properties().required(DUMPED_NAME).asText());
        return beginJob(hidden.id(), hidden, dumpedName, options.partial()).text();
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        BackupJobClient.Handle load = BackupJobClient.Handle.parse(handle);
        entries.forEach(entry -> {
            DatabaseStatus status = Blocking.await(supervisors.status(load.job()));
            requireServing(status, status.health() == DatabaseStatus.Health.DELETED ? Reason.GONE : Reason.BUSY);
            if (status.room() != DiskPressure.AMPLE) {
                throw new BackupException(Reason.FAILED, "the disk of one of its copies is nearly full");
            }
            jobs.call(load, new BackupJobRegistry.Write(Piece.of(entry)));
        });
    }

    @Override
    public List<String> missing(String handle) {
        try {
            return jobs.call(BackupJobClient.Handle.parse(handle), new BackupJobRegistry.Check()).missing();
        } catch (BackupException e) {
            throw e.reason() == Reason.WORKING ? new BackupException(Reason.FAILED, "the end of its dump is missing", e) : e;
        }
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        BackupJobClient.Handle load = BackupJobClient.Handle.parse(handle);
        if (!isMadeBy(handle, item)) {
            // It fails unless the load has ended.
            missing(handle);
            requireFreeName(item, options);
            databases.publish(load.job(), options.replace());
        }
        jobs.end(load.job());
    }

    @Override
    public void abort(String handle) {
        discard(BackupJobClient.Handle.parse(handle).job());
    }

    /** Deletes the hidden databases of restores whose command or node has died. */
    void discardAbandoned() {
        discardHidden(hidden -> Math.abs(node.clock().epochMillis() - hidden.createdMillis()) > MAX_CREATION_TIME.toMillis()
                && jobs.isGone(hidden.definition().id()));
    }

    private void discardHidden(Predicate<Databases.Entry> isOver) {
        databases.hidden().stream().filter(isOver).forEach(hidden -> discard(hidden.definition().id()));
    }

    private void discard(String id) {
        jobs.end(id);
        databases.discard(id);
    }

    private BackupJobClient.Handle beginJob(String job, Definition definition, Optional<String> dumpedName, boolean partial) {
        Upstream primary = Blocking.await(supervisors.primary(definition.id()));
        BackupJobClient.Handle handle = new BackupJobClient.Handle(job, primary.address().node());
        jobs.call(handle, new BackupJobRegistry.Begin(
                definition.name(), definition.majorVersion(), primary, dumpedName, partial, Optional.empty()));
        return handle;
    }

    private static void requireServing(DatabaseStatus status, Reason otherwise) {
        if (!status.serves()) {
            throw new BackupException(otherwise,
                    "it does not serve" + (status.problems().isEmpty() ? "" : ": " + String.join(" ", status.problems())));
        }
    }

    private void requireFreeName(Item item, RestoreOptions options) {
        if (!options.replace() && exists(item)) {
            throw new BackupException(Reason.EXISTS, "it exists already");
        }
        requireOwnName(item);
    }

    private Optional<Definition> live(Item item) {
        return databases.find(item.name()).map(Databases.Entry::definition);
    }

    /** Only the cloud's owner can restore, and may allow any extension. So an item is trusted with its own. */
    private DatabaseOptions optionsOf(Item item) {
        return ItemOptions.read(item.properties(), node.require(ServerSetting.Limits.class));
    }

    /** A recovered database can have outlived its project. */
    private String existingProjectOf(Item item) {
        return Blocking.await(node.require(Projects.class).list()).stream()
                .map(Project::name).filter(projectOf(item)::equals).findAny().orElse(Resource.DEFAULT_PROJECT);
    }

    private static String projectOf(Item item) {
        return item.properties().required(Item.PROJECT).asText();
    }
}
