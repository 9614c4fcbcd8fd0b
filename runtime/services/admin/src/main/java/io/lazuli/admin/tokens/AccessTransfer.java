package io.lazuli.admin.tokens;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Resource;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.PropertiesTransfer;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of access as one item of a backup. A restore merges it into the cloud's, so it is never a conflict. */
final class AccessTransfer implements PropertiesTransfer {

    private static final String NAME = "tokens";
    /** The property that tells when each project was created. */
    private static final String PROJECTS = "projects";

    private final AccessStore store;
    private final Projects projects;

    AccessTransfer(AccessStore store, Projects projects) {
        this.store = store;
        this.projects = projects;
    }

    @Override
    public boolean isInUse(FrozenRows rows) {
        return !tableIn(rows).seen().isEmpty();
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        AccessTable table = tableIn(rows);
        ObjectNode properties = ApiJson.read(table.text(), ObjectNode.class).remove(List.of("revision", "origin"));
        ObjectNode created = properties.putObject(PROJECTS);
        Blocking.await(projects.list()).forEach(project -> created.put(project.name(), project.createdAtMillis()));
        return Page.last(table.seen().isEmpty() ? List.of()
                : List.of(new Item(ItemKind.ACCESS, "", NAME, properties, TransferJson.object(), "")));
    }

    private static AccessTable tableIn(FrozenRows rows) {
        return AccessTable.read(Blocking.await(new StoredDocuments(rows.store(), Runnable::run).read(AccessStore.DOCUMENT)));
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        if (!store.isWritable()) {
            throw new BackupException(BackupException.Reason.FAILED,
                    "tokens need format level " + FormatLevel.TEAMS + "; finish the upgrade of all nodes first");
        }
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        return NAME;
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        AccessTable backup = withoutMissingScopes(item.properties(), Blocking.await(projects.list()),
                resource -> Blocking.await(projects.of(resource)));
        try {
            Blocking.await(store.give(table -> table.merge(backup)));
        } catch (ApiException e) {
            throw new BackupException(e.status() == 503 ? BackupException.Reason.BUSY : BackupException.Reason.FAILED,
                    "the tokens cannot be restored: " + e.getMessage(), e);
        }
    }

    /**
     * A grant on what was not restored would hold for whoever has that name, or takes it next.
     *
     * @param present the cloud's projects; one of another date only shares its name with that of the backup
     */
    static AccessTable withoutMissingScopes(
            JsonNode saved, List<Project> present, Function<Resource, Optional<String>> projectOf) {
        AccessTable backup = ApiJson.read(saved, AccessTable.class);
        Set<Scope> existing = present.stream()
                .filter(project -> saved.path(PROJECTS).path(project.name()).asLong(-1) == project.createdAtMillis())
                .map(project -> Scope.ofProject(project.name())).collect(Collectors.toSet());
        List<Scope> used = Stream
                .concat(backup.grants().stream().map(Grant::scope), backup.tokens().stream().map(StoredToken::home))
                .filter(scope -> !scope.equals(Scope.CLOUD) && !existing.contains(scope)).distinct().toList();
        AccessTable left = backup;
        for (Scope scope : used) {
            Resource resource = Resource.parse(scope.resource());
            if (!existing.contains(Scope.ofProject(scope.project()))) {
                left = left.forget(Resource.project(scope.project()));
            } else if (!projectOf.apply(resource).equals(Optional.of(scope.project()))) {
                left = left.forget(resource);
            }
        }
        return left;
    }
}
