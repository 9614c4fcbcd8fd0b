package io.lazuli.fabric.backup;

import io.lazuli.api.Resource;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.fabric.SavedDeployments;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.api.RestoreService;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.packages.ImageMark;
import io.lazuli.fabric.packages.StoredPackages;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.packing.ShellLine;
import io.lazuli.service.backup.AttemptRows;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.storage.journal.JournalExport;
import io.lazuli.storage.journal.JournalImport;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.RowStore;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deployments with their journals, images and packages, and the journals that removed deployments have left. Packages are the
 * last entries, the current one last of all, because a package that no deployment names yet is collected after some minutes.
 *
 * <pre>
 * write    journals into new partitions, noted in {@link AttemptRows}
 * finish   check package and images ▶ give the name to its project ▶ remove what has the name ▶ publish the journals
 *          ▶ create the deployment, stopped
 * </pre>
 *
 * A handle is the attempt, a slash and the deployment's name.
 */
public final class DeploymentTransfer implements ItemTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(DeploymentTransfer.class);
    private static final int PAGE_DEPLOYMENTS = 8;
    /** Begins the cursors behind the journals. */
    private static final String IMAGES = "images ";
    /** The last cursor. */
    private static final String PACKAGES = "packages";
    /** The property of a deployment that must not come back on the shared network. */
    private static final String NETWORK = "network";
    private static final Duration REMOVAL_POLL = Duration.ofMillis(200);
    /** Then {@code finish} has to be called again. */
    private static final int MAX_REMOVAL_POLLS = 150;

    private record Handle(String attempt, String name) {

        static Handle parse(String text) {
            int slash = text.indexOf('/');
            return new Handle(text.substring(0, slash), text.substring(slash + 1));
        }
    }

    private final RowStore store;
    private final LeaderBoard leaders;
    private final FabricService fabric;
    private final PackageContents packages;
    private final Optional<ImageContents> images;
    private final BiPredicate<FrozenRows, String> hasOtherState;
    private final SavedSharing sharing;
    private final RandomGenerator random = new SecureRandom();

    /** @param hasOtherState whether other services keep something for a deployment. That is restored with its item */
    public DeploymentTransfer(RowStore store, LeaderBoard leaders, FabricService fabric, StoredPackages packages,
            BiPredicate<FrozenRows, String> hasOtherState, StoredProjects projects, Optional<ImageContents> images) {
        this.images = images;
        this.sharing = new SavedSharing(projects);
        this.store = store;
        this.leaders = leaders;
        this.fabric = fabric;
        this.packages = new PackageContents(packages);
        this.hasOtherState = hasOtherState;
    }

    /**
     * Journals are frozen a moment after their deployment. A removal in that moment would leave half of them, and an update
     * events that the saved version cannot read.
     */
    @Override
    public boolean isWhole(FrozenRows rows, String account) {
        FabricRows frozen = new FabricRows(rows.store());
        return frozen.deploymentNames().stream().map(frozen::deployment)
                .allMatch(state -> SavedDeployments.of(state).map(then -> hasSameCodeNow(state.name(), then)).orElse(true));
    }

    private boolean hasSameCodeNow(String name, SavedDeployment then) {
        return status(name).saved().filter(now -> now.createdAtMillis() == then.createdAtMillis()
                && now.current().packageDigest().equals(then.current().packageDigest())).isPresent();
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        FabricRows frozen = new FabricRows(rows.store());
        List<String> names = frozen.deploymentNames().tailSet(cursor, false).stream().limit(PAGE_DEPLOYMENTS).toList();
        List<Item> items = names.stream().map(frozen::deployment)
                .filter(state -> SavedDeployments.of(state).isPresent() || (state.disposal() == StoredState.Disposal.KEEP
                        && (hasJournals(rows.store(), state.name()) || hasOtherState.test(rows, state.name()))))
                .map(this::item).toList();
        ProjectTable table = StoredProjects.frozen(rows);
        items.forEach(item -> SavedSharing.addTo(item, table));
        return new Page<>(items, names.size() < PAGE_DEPLOYMENTS ? "" : names.getLast());
    }

    private Item item(DeploymentState state) {
        Item item = DeploymentJson.item(state.name(), SavedDeployments.of(state));
        if (state.tenure().isOfTeam()) {
            item.properties().put(Item.PROJECT, state.tenancy().project());
        }
        if (state.latest().roles().stream().anyMatch(role -> role.options().hasImage())) {
            item.properties().put(Item.HAS_IMAGE, true);
        }
        if (state.tenancy().network()) {
            item.properties().put(NETWORK, true);
            DeploymentJson.keepFromEarlierReleases(item);
        }
        if (hasImages(state)) {
            DeploymentJson.keepFromReleasesWithoutImages(item);
        }
        if (SavedDeployments.of(state).filter(SavedDeployment::usesBuilds).isPresent()
                || state.latest().roles().stream().anyMatch(role -> ShellLine.followsHeroku(role.options().command()))) {
            DeploymentJson.keepFromReleasesWithoutBuilds(item);
        }
        if (state.traffic().maintenance()) {
            DeploymentJson.keepFromReleasesWithoutGatewayRules(item);
        }
        if (!state.addedJobs().isEmpty()) {
            DeploymentJson.keepFromReleasesWithoutAddedJobs(item);
        }
        if (SavedDeployments.of(state).filter(SavedDeployment::isUnreleased).isPresent()) {
            DeploymentJson.markUnreleased(item);
        }
        return item;
    }

    private boolean hasImages(DeploymentState state) {
        return images.filter(contents -> contents.areNeededBy(state)).isPresent();
    }

    /** Backups of earlier versions name no project. */
    private static String projectOf(Item item) {
        return item.properties().path(Item.PROJECT).asText(Resource.DEFAULT_PROJECT);
    }

    private FabricService fabricOf(Item item) {
        return fabric.as(Requester.within(projectOf(item)));
    }

    /** Not even a replacing restore takes a name from another project, whose logs would come with it. */
    private void requireOwnName(Item item) {
        FabricCalls.await(fabric.tenure(item.name())).project().filter(owner -> !owner.equals(projectOf(item)))
                .ifPresent(owner -> {
                    throw new BackupException(Reason.FAILED, "'" + item.name() + "' belongs to project '" + owner
                            + "' here, and to '" + projectOf(item) + "' in the backup; first move it, or free the name with "
                            + "'lazuli rm " + item.name() + " --purge'");
                });
    }

    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        Supplier<DeploymentState> state = () -> new FabricRows(rows.store()).deployment(item.name());
        if (cursor.startsWith(IMAGES)) {
            return imagesOf(item.name(), SavedDeployments.of(state.get()).orElseThrow(), cursor.substring(IMAGES.length()));
        }
        if (!cursor.equals(PACKAGES)) {
            Page<Entry> page = new JournalPages(rows.store(), item.name()).page(cursor);
            return page.hasNext() ? page : new Page<>(page.values(), hasImages(state.get()) ? IMAGES : PACKAGES);
        }
        return Page.last(SavedDeployments.of(state.get()).map(saved -> packagesOf(item.name(), saved)).orElse(List.of()));
    }

    private Page<Entry> imagesOf(String name, SavedDeployment saved, String cursor) {
        Page<Entry> page = images.orElseThrow().entries(saved, cursor).orElseThrow(() -> hasSameCodeNow(name, saved)
                ? new BackupException(Reason.FAILED, "an image of deployment '" + name + "' is damaged; deploy it again")
                : new BackupException(Reason.GONE, "an image of deployment '" + name + "' has been collected meanwhile"));
        return new Page<>(page.values(), page.hasNext() ? IMAGES + page.next() : PACKAGES);
    }

    /** An earlier version's package may have been collected since, and then the restore drops that version. */
    private List<Entry> packagesOf(String name, SavedDeployment saved) {
        String current = saved.current().packageDigest();
        Entry last = packages.entry(current).orElseThrow(() -> !hasSameCodeNow(name, saved)
                ? PackageContents.collected(current)
                : new BackupException(Reason.FAILED, "the package of deployment '" + name + "' is not stored; deploy it again"));
        Stream<Entry> earlier = saved.versions().stream().map(HistoryEntry::packageDigest).distinct()
                .filter(digest -> !digest.equals(current)).flatMap(digest -> packages.entry(digest).stream());
        return Stream.concat(earlier, Stream.of(last)).toList();
    }

    @Override
    public byte[] read(FrozenRows rows, Content content, long offset) {
        return content.id().startsWith(ImageContents.ID_PREFIX) ? images.orElseThrow().read(content, offset)
                : packages.read(content, offset);
    }

    @Override
    public boolean exists(Item item) {
        RestoreService.Status status = status(item.name());
        return status.taken() || (hasJournals(store, item.name())
                && !isHalfPublished(AttemptRows.peek(store, labelOf(item.name())), status));
    }

    /** Whether the name's journals are those of an unfinished restore: it has had no deployment since that began to publish. */
    private static boolean isHalfPublished(AttemptRows.Progress progress, RestoreService.Status status) {
        return progress.phase() == AttemptRows.Phase.PUBLISHING && progress.revision() == status.revision();
    }

    /** The roles and their routes come from the package, so nothing is known of them before that is stored. */
    @Override
    public void check(Item item, RestoreOptions options) {
        requireOwnName(item);
        DeploymentJson.saved(item, options.id()).filter(saved -> packages.keepIfStored(saved.current().packageDigest()))
                .ifPresent(saved -> FabricCalls.await(fabricOf(item).restores().check(item.name(), saved)
                        .exceptionallyCompose(failure -> lacksWildcard(failure)
                                || (options.replace() && mayBeMended(item, failure))
                                ? CompletableFuture.completedStage(null) : CompletableFuture.failedStage(failure))));
    }

    /** The same restore may yet grant it. The check is repeated before anything is replaced. */
    private static boolean lacksWildcard(Throwable failure) {
        return Failures.cause(failure) instanceof FabricException refusal
                && refusal.code() == FabricErrorCode.WILDCARD_NOT_GRANTED;
    }

    /** The same restore may yet bring the network or the public ports. {@link #finish} checks again before it replaces. */
    private static boolean mayBeMended(Item item, Throwable failure) {
        return (item.properties().path(NETWORK).asBoolean() || item.properties().has(Item.HAS_IMAGE))
                && Failures.cause(failure) instanceof FabricException refused
                && (refused.code() == FabricErrorCode.NETWORK_REQUIRED || refused.code() == FabricErrorCode.PORT_REFUSED);
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        // Refuses a wrong name before that names a partition.
        status(item.name());
        return restart(item.name(), new AttemptRows(store, labelOf(item.name()))) + "/" + item.name();
    }

    private String restart(String name, AttemptRows attempt) {
        return attempt.restart(
                () -> new JournalImport(store, name, attempt.notes()).discard(isHalfPublished(attempt.progress(), status(name))));
    }

    @Override
    public Content upload(String handle, long lengthBytes, InputStream bytes) {
        BufferedInputStream buffered = new BufferedInputStream(bytes);
        try {
            return ImageMark.begins(buffered) ? images.orElseThrow().upload(handle, lengthBytes, buffered)
                    : packages.upload(lengthBytes, buffered);
        } catch (IOException e) {
            throw new BackupException(Reason.BUSY, "a package or image cannot be transferred now: " + e.getMessage(), e);
        }
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        Handle parsed = Handle.parse(handle);
        AttemptRows attempt = AttemptRows.of(store, labelOf(parsed.name()), parsed.attempt());
        attempt.requireFilling();
        List<Integer> groups = leaders.groups().stream().filter(leaders::takesGrowth).toList();
        if (groups.isEmpty()) {
            throw new BackupException(Reason.BUSY, "no group of the store is known to have room");
        }
        List<Entry> ofJournals = entries.stream().filter(entry -> !PackageContents.isPackage(entry)
                && !entry.value().path("type").asText().equals(ImageContents.TYPE)).toList();
        new JournalImport(store, parsed.name(), attempt.notes()).write(JournalJson.batches(ofJournals), groups, random);
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        Handle parsed = Handle.parse(handle);
        String name = parsed.name();
        AttemptRows attempt = AttemptRows.of(store, labelOf(name), parsed.attempt());
        JournalImport journals = new JournalImport(store, name, attempt.notes());
        Optional<SavedDeployment> saved = DeploymentJson.saved(item, parsed.attempt());
        if (attempt.progress().phase() == AttemptRows.Phase.FILLING) {
            requireOwnName(item);
            saved.ifPresent(deployment -> {
                // Not in check: by now the same restore may have given the project its network.
                if (item.properties().path(NETWORK).asBoolean()) {
                    FabricCalls.await(fabricOf(item).restores().requireNetwork(name));
                }
                FabricCalls.await(fabricOf(item).restores().check(name, kept(handle, deployment)));
            });
            FabricCalls.await(fabricOf(item).reserve(name));
            attempt.advance(AttemptRows.Phase.PUBLISHING, free(name, attempt, journals, options));
        }
        if (attempt.progress().phase() == AttemptRows.Phase.PUBLISHING) {
            RestoreService.Status status = status(name);
            if (!status.requestId().equals(parsed.attempt())) {
                if (!isHalfPublished(attempt.progress(), status) || !journals.publish()) {
                    throw new BackupException(Reason.EXISTS, "'" + name + "' was deployed while it was being restored");
                }
                saved.ifPresent(deployment -> create(fabricOf(item), name, parsed.attempt(), kept(handle, deployment)));
            }
            saved.ifPresent(deployment -> sharing.restore(item, projectOf(item)));
            attempt.advance(AttemptRows.Phase.FINISHED, 0);
        }
        journals.discard(false);
        images.ifPresent(contents -> contents.release(handle));
    }

    /** Protects the code from collection, and drops the earlier versions that lack their images. */
    private SavedDeployment kept(String handle, SavedDeployment saved) {
        packages.keep(saved.current().packageDigest());
        return images.map(contents -> contents.restorable(handle, saved)).orElse(saved);
    }

    private void create(FabricService inProject, String name, String requestId, SavedDeployment saved) {
        try {
            FabricCalls.await(inProject.restores().restore(name, requestId, saved));
        } catch (BackupException e) {
            // The controller may not have heard yet that the name is free. The next call sees whether it is.
            throw e.reason() == Reason.EXISTS ? new BackupException(Reason.BUSY, e.getMessage(), e) : e;
        }
        LOG.info("deployment '{}' is restored and stopped; settings that it lacks: {}", name, saved.missingSettings());
    }

    /** Removes the deployment and the journals that the name has. Returns its revision afterwards. */
    private long free(String name, AttemptRows attempt, JournalImport journals, RestoreOptions options) {
        RestoreService.Status status = status(name);
        if (!status.taken() && !hasJournals(store, name)) {
            return status.revision();
        }
        if (!options.replace()) {
            throw new BackupException(Reason.EXISTS, "deployment '" + name + "' or its stored state exists already");
        }
        // If a repetition has overtaken this call, what has the name may be the restored deployment.
        Blocking.await(attempt.notes().confirm());
        FabricCalls.awaitUnless(fabric.remove(name, StoredState.Disposal.REPLACE), FabricErrorCode.DEPLOYMENT_NOT_FOUND);
        for (int polls = 0; status.taken(); polls++) {
            if (polls == MAX_REMOVAL_POLLS) {
                throw new BackupException(Reason.BUSY, "deployment '" + name + "' is still being removed");
            }
            LockSupport.parkNanos(REMOVAL_POLL.toNanos());
            status = status(name);
        }
        journals.deletePublished();
        return status.revision();
    }

    @Override
    public void abort(String handle) {
        Handle parsed = Handle.parse(handle);
        AttemptRows.find(store, labelOf(parsed.name()), parsed.attempt())
                .filter(attempt -> attempt.progress().phase() != AttemptRows.Phase.FINISHED)
                .ifPresent(attempt -> restart(parsed.name(), attempt));
        images.ifPresent(contents -> contents.release(handle));
    }

    private RestoreService.Status status(String name) {
        return FabricCalls.await(fabric.restores().status(name));
    }

    private static boolean hasJournals(RowStore rows, String name) {
        return !new JournalExport(rows).journals(name, "", 1).isEmpty();
    }

    private static String labelOf(String name) {
        return "deployment '" + name + "'";
    }
}
