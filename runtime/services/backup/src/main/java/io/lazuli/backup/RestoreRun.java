package io.lazuli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.api.backup.RestoreTarget.State;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.DamageException;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Retry;
import io.lazuli.backup.work.Workers;
import io.lazuli.kernel.files.Sha256;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * One restore. It first asks the cloud about every item, and writes only if nothing stands in the way. If it is to replace
 * something, it also reads all that it needs of the backup first.
 */
final class RestoreRun {

    static final int MAX_TRIES_OF_AN_ITEM = 5;
    private static final int PARALLEL_QUESTIONS = 8;
    private static final int PARALLEL_ITEMS = 4;
    private static final int PARALLEL_UPLOADS = 8;
    private static final int MAX_LISTED_OBSTACLES = 50;
    private static final String TRY_ANOTHER =
            "'lazuli backup verify DEST' shows which backups are whole, and --generation ID restores from one of them";

    private record Answer(StoredItem stored, Item item, State state, Optional<String> obstacle) {}

    private interface Work {
        void on(StoredItem stored, boolean exists);
    }

    private final RunContext context;
    private final Retry retry;
    private final RestoreTarget target;
    private final RestoreRequest request;
    private final Manifests.Found generation;
    private final Optional<String> newName;
    private final Optional<SecretBox> box;
    private final Catalog catalog;
    private final Selection selection;
    private final Exclusions exclusions;
    private final ItemCheck check;
    private final RestoreChanges changes = new RestoreChanges();
    private final String id;
    private final Semaphore uploadPlaces = new Semaphore(PARALLEL_UPLOADS, true);

    /** Both by an item's place among the wanted ones. */
    private final BitSet toRestore = new BitSet();
    private final BitSet toReplace = new BitSet();
    private final Set<String> replacedDeployments = new HashSet<>();
    private final Examples obstacles = new Examples(MAX_LISTED_OBSTACLES);
    private final Examples obstructed = new Examples(MAX_LISTED_OBSTACLES);
    private final Examples conflicts = new Examples();
    private final Examples needingPassphrase = new Examples();
    private final Examples damaged = new Examples(MAX_LISTED_OBSTACLES);
    private final Map<ItemKind, Totals> restored = new TreeMap<>();
    private final List<String> keptAccounts = new ArrayList<>();
    private final List<String> withoutSecrets = new ArrayList<>();
    private final List<String> deployments = new ArrayList<>();
    private final List<String> hubs = new ArrayList<>();
    private final Set<String> archives = new TreeSet<>();
    private final Set<String> keptArchives = new TreeSet<>();
    private final Map<String, String> leftOutArchives = new ConcurrentSkipListMap<>();
    private final Map<String, String> volumes = new ConcurrentSkipListMap<>();
    private volatile List<String> missing = List.of();
    private boolean damageIsAnObstacle;
    private int surveyedItems;
    private int passedItems;
    private long skippedItems;
    private long totalBytes;

    private RestoreRun(RunContext context, RestoreTarget target, RestoreRequest request, Manifests.Found generation) {
        this.context = context;
        this.retry = context.tuning().retry();
        this.target = target;
        this.request = request;
        this.generation = generation;
        this.newName = request.as().filter(name -> !request.accounts().contains(name))
                .filter(name -> !request.onlyDatabase().equals(Optional.of(name)));
        SecretBox.Encryption encryption = generation.manifest().encryption();
        this.box = request.passphrase().filter(given -> encryption != null && !request.withoutSecrets())
                .map(passphrase -> SecretBox.open(passphrase, encryption));
        this.catalog = Catalog.load(context.destination());
        this.selection = new Selection(catalog, generation, request);
        this.exclusions = new Exclusions(request.except());
        this.check = new ItemCheck(context, catalog, target);
        // Exclusions are no part of the id, so a restore that has failed at an item goes on without it.
        String identity = selection.identity() + " " + newName.map(name -> "as " + name).orElse("secrets " + box.isPresent())
                + (request.partial() ? " partial" : "");
        this.id = generation.id() + "-" + Sha256.of(identity).substring(0, 16);
    }

    static RestoreResult run(RunContext context, RestoreTarget target, RestoreRequest request) {
        if (request.as().isPresent() && request.accounts().size() != 1 && request.onlyDatabase().isEmpty()) {
            throw new BackupException(Reason.FAILED, "a new name can be given to exactly one account or database: name that one");
        }
        if (request.as().isPresent() && request.onlyDatabase().isEmpty()
                && request.items().stream().anyMatch(item -> item.kind().isOfDatabase())) {
            throw new BackupException(Reason.FAILED, "a new name is either for the account or for the database: name only one");
        }
        if (request.partial() && (request.replace() || request.onlyDatabase().isEmpty() || request.as().isEmpty()
                || request.as().equals(request.onlyDatabase()))) {
            throw new BackupException(Reason.FAILED, "a partial restore is for one database under a new name, and replaces"
                    + " nothing: give --database NAME --as NEW, without --replace");
        }
        Manifests.requireAny(context.destination());
        RunLock lock = new RunLock(context, RunLock.Purpose.RESTORE);
        try (lock) {
            Manifests.Found generation = GenerationChoice.of(Manifests.read(context.destination()), request);
            try {
                return new RestoreRun(context, target, request, generation).run();
            } catch (DamageException e) {
                throw failureOf(e, generation);
            }
        }
    }

    /** Damage to an item is noted where it is met, so only damage to a list of items ends a restore. */
    private static BackupException failureOf(RuntimeException cause, Manifests.Found generation) {
        return switch (cause) {
            case BackupException known -> known;
            case DamageException damage -> new BackupException(Reason.FAILED, "backup " + generation.id()
                    + " is damaged: the list of what it holds cannot be read; " + TRY_ANOTHER, damage);
            default -> new BackupException(Reason.FAILED, cause.toString(), cause);
        };
    }

    private RestoreResult run() {
        try {
            survey();
            if (!toReplace.isEmpty()) {
                forEachToRestore((stored, exists) -> checkThoroughly(stored));
                requireNoObstacle();
            }
            forEachToRestore(this::restore);
            noteVolumesThatAreLeftOut();
            if (!damaged.isEmpty()) {
                throw new BackupException(Reason.FAILED, "backup " + generation.id() + " is damaged: all was restored except "
                        + damaged + "; " + TRY_ANOTHER);
            }
            retry.run(() -> target.end(new RestoreOptions(id, generation.manifest().end(), request.replace())));
        } catch (RuntimeException e) {
            if (changes.isEmpty()) {
                throw e;
            }
            BackupException failure = failureOf(e, generation);
            throw new BackupException(failure.reason(), failure.getMessage() + "; " + changes.describe(), e);
        }
        return new RestoreResult(generation.generation(), restored, skippedItems, keptAccounts.stream().sorted().toList(),
                withoutSecrets.stream().sorted().toList(), deployments.stream().sorted().toList(),
                hubs.stream().sorted().toList(), List.copyOf(archives), List.copyOf(keptArchives), leftOutArchives, missing,
                volumes);
    }

    /** Its deployment would start without its files, and nobody would know why. */
    private void noteVolumesThatAreLeftOut() {
        if (generation.manifest().kinds().contains(ItemKind.VOLUME)) {
            selection.forEach(ItemKind.VOLUME, stored -> {
                if (deployments.contains(StoredItem.deploymentOf(stored.item()))) {
                    volumes.putIfAbsent(stored.item().name(), "was LEFT OUT; unless the cloud has it, it starts as a new one");
                }
            });
        }
    }

    private void forEachWanted(ItemKind kind, Consumer<StoredItem> consumer) {
        selection.forEach(kind, stored -> {
            if (!exclusions.leaveOut(stored.item())) {
                consumer.accept(stored);
            }
        });
    }

    /**
     * One kind after the other. Secrets that are replaced come last: their new versions update the deployments that run, and an
     * update would keep those from being replaced. No work goes on when this has returned or thrown.
     */
    private void forEachToRestore(Work work) {
        context.reporter().begin(totalBytes);
        passedItems = 0;
        BitSet replacedSecrets = new BitSet();
        try (Workers workers = new Workers(PARALLEL_ITEMS)) {
            for (ItemKind kind : generation.manifest().kinds()) {
                int firstPlace = passedItems;
                forEachWanted(kind, stored -> {
                    int place = passedItems++;
                    if (kind.equals(ItemKind.SECRET) && toReplace.get(place)) {
                        replacedSecrets.set(place - firstPlace);
                    } else if (toRestore.get(place) && !isLeftOut(stored.item())) {
                        workers.run(() -> work.on(stored, toReplace.get(place)));
                    }
                });
                workers.awaitAll();
            }
            if (!replacedSecrets.isEmpty()) {
                passedItems = 0;
                forEachWanted(ItemKind.SECRET, stored -> {
                    if (replacedSecrets.get(passedItems++)) {
                        workers.run(() -> work.on(stored, true));
                    }
                });
                workers.awaitAll();
            }
        }
    }

    private void survey() {
        try (Workers workers = new Workers(PARALLEL_QUESTIONS)) {
            Workers.InOrder<Answer> answers = workers.inOrder(PARALLEL_QUESTIONS, this::decide);
            for (ItemKind kind : generation.manifest().kinds()) {
                forEachWanted(kind, stored -> answers.add(() -> ask(stored)));
            }
            answers.finish();
        }
        exclusions.requireAllMatched();
        if (surveyedItems == 0) {
            throw new BackupException(Reason.FAILED, "generation " + generation.id() + " holds nothing of what was asked for");
        }
        if (!needingPassphrase.isEmpty()) {
            throw new BackupException(Reason.FAILED, "the keys and secrets of " + needingPassphrase
                    + " are encrypted: give the passphrase, or ask for a restore without secrets");
        }
        if (!conflicts.isEmpty()) {
            throw new BackupException(Reason.EXISTS, "nothing was restored, because the cloud has " + conflicts);
        }
        protectHubsThatAreLeftOut();
        requireNoObstacle();
    }

    /** The cloud deletes the hub of a deployment that is replaced. So the backup's hub has to take its place. */
    private void protectHubsThatAreLeftOut() {
        if (replacedDeployments.isEmpty() || !generation.manifest().kinds().contains(ItemKind.HUB)) {
            return;
        }
        selection.forEach(ItemKind.HUB, stored -> {
            Item hub = stored.item();
            String deployment = StoredItem.deploymentOf(hub);
            if (replacedDeployments.contains(deployment) && (exclusions.leaveOut(hub) || isRenamed(hub))) {
                noteObstacle(stored, hub, "replacing the deployment " + deployment + " would delete it, but it "
                        + (isRenamed(hub) ? "is restored to another account" : "is left out"));
            }
        });
    }

    private Answer ask(StoredItem stored) {
        Item item = open(stored);
        State state = stateOf(item);
        // An account that is kept gets the data all the same. It may be another project's by now.
        boolean checked = isToRestore(item, state) || (item.kind().equals(ItemKind.ACCOUNT) && request.as().isEmpty());
        Optional<String> gap = Optional.ofNullable(generation.manifest().gaps().get(StoredItem.describe(stored.item())))
                .map(reason -> "this generation lacks its data, so take it from an earlier one; the cause was: " + reason);
        return new Answer(stored, item, state, checked ? gap.or(() -> check.quick(item, optionsOf(item))) : Optional.empty());
    }

    private boolean isToRestore(Item item, State state) {
        return state == State.ABSENT || (state == State.PRESENT && optionsOf(item).replace());
    }

    private void checkThoroughly(StoredItem stored) {
        Item item = open(stored);
        check.thorough(stored, item, optionsOf(item)).ifPresent(obstacle -> noteObstacle(stored, item, obstacle));
    }

    /** An archive that nobody has asked for fails no restore. */
    private boolean isDispensable(Item item) {
        return item.kind().equals(ItemKind.ARCHIVE) && selection.comesAlong(item);
    }

    private boolean isLeftOut(Item item) {
        return isDispensable(item) && leftOutArchives.containsKey(item.name());
    }

    private synchronized void noteObstacle(StoredItem stored, Item item, String obstacle) {
        if (isDispensable(item)) {
            leftOutArchives.put(item.name(), obstacle);
            return;
        }
        damageIsAnObstacle |= obstacle.equals(ItemCheck.DAMAGED);
        obstacles.add(StoredItem.describe(item) + " (" + obstacle + ")");
        String deployment = StoredItem.deploymentOf(item);
        obstructed.add(replacedDeployments.contains(deployment) ? "deployment:" + deployment : Exclusions.nameOf(stored.item()));
    }

    private void requireNoObstacle() {
        if (!obstacles.isEmpty()) {
            throw new BackupException(Reason.FAILED, (damageIsAnObstacle ? "backup " + generation.id() + " is damaged: " : "")
                    + "nothing was restored, because of " + obstacles
                    + "; to restore the rest, add --except " + obstructed.toString().replace(", ", ",")
                    + (damageIsAnObstacle ? "; " + TRY_ANOTHER : ""));
        }
    }

    private void decide(Answer answer) {
        Item item = answer.item();
        int place = surveyedItems++;
        context.reporter().advance("looking for " + StoredItem.describe(item), 0);
        if (answer.state() == State.RESTORED) {
            skippedItems++;
            changes.foundRestored(item);
            if (optionsOf(item).partial()) {
                missing = List.of("An interrupted run has restored it. To learn what it lacks, delete it and restore it again");
            }
            noteRestored(answer.stored(), item);
        } else if (isToRestore(item, answer.state())) {
            toRestore.set(place);
            toReplace.set(place, answer.state() == State.PRESENT);
            if (answer.state() == State.PRESENT && item.kind().equals(ItemKind.DEPLOYMENT)) {
                replacedDeployments.add(item.name());
            }
            totalBytes += answer.obstacle().isEmpty() ? answer.stored().totals().bytes() : 0;
            if (!answer.stored().encryptedSecrets().isEmpty() && box.isEmpty() && !request.withoutSecrets() && !isRenamed(item)) {
                needingPassphrase.add(StoredItem.describe(item));
            }
        } else if (item.kind().equals(ItemKind.ACCOUNT)) {
            noteKept(item);
        } else if (item.kind().equals(ItemKind.ARCHIVE)) {
            keptArchives.add(item.archivedDatabase());
        } else if (!item.kind().equals(ItemKind.PROJECT) && !selection.comesAlong(item)) {
            conflicts.add(StoredItem.describe(item));
        }
        answer.obstacle().ifPresent(obstacle -> noteObstacle(answer.stored(), item, obstacle));
    }

    /** Damage to one item does not keep the others from being restored. */
    private void restore(StoredItem stored, boolean exists) {
        Item item = open(stored);
        try {
            fillUntilItAppears(stored, item);
            changes.appeared(item, exists);
            noteRestored(stored, item);
            if (exists && item.kind().equals(ItemKind.VOLUME)) {
                volumes.merge(item.name(), "; the one before is kept as replaced-ID, which 'lazuli volume list' shows",
                        String::concat);
            }
            synchronized (this) {
                restored.merge(item.kind(), stored.totals(), Totals::plus);
            }
        } catch (DamageException e) {
            if (isDispensable(item)) {
                noteObstacle(stored, item, ItemCheck.DAMAGED);
            } else {
                damaged.add(StoredItem.describe(item));
            }
        } catch (BackupException e) {
            if (e.reason() != Reason.EXISTS || !item.kind().equals(ItemKind.ACCOUNT)) {
                throw new BackupException(e.reason(), StoredItem.describe(item) + ": " + e.getMessage(), e);
            }
            noteKept(item);
        }
    }

    private void fillUntilItAppears(StoredItem stored, Item item) {
        for (int tries = 1; ; tries++) {
            try {
                fill(stored, item);
                return;
            } catch (BackupException e) {
                // The answer to a finish that succeeded may have been lost.
                if ((e.reason() == Reason.GONE || e.reason() == Reason.EXISTS) && stateOf(item) == State.RESTORED) {
                    return;
                }
                if (e.reason() != Reason.GONE || tries == MAX_TRIES_OF_AN_ITEM) {
                    throw e;
                }
            }
        }
    }

    private void fill(StoredItem stored, Item item) {
        RestoreOptions options = optionsOf(item);
        String handle = retry.get(() -> target.begin(item, options));
        try (ItemImport entries = new ItemImport(context, catalog, target, handle, StoredItem.describe(item), uploadPlaces)) {
            entries.run(stored);
            if (options.partial()) {
                missing = retry.get(() -> target.missing(handle));
            }
            retry.run(() -> changes.finishing(item, () -> target.finish(handle, item, options)));
        } catch (RuntimeException e) {
            Interrupts.cleanUp(() -> target.abort(handle));
            throw e;
        }
    }

    private State stateOf(Item item) {
        return retry.get(() -> target.state(item, optionsOf(item)));
    }

    /** What only comes along with a single item, such as its account, is not replaced. The secrets of a template are. */
    private RestoreOptions optionsOf(Item item) {
        return new RestoreOptions(id, generation.manifest().end(),
                (request.replace() && !selection.comesAlong(item)) || selection.isTemplateSecret(item),
                request.partial() && item.kind().equals(ItemKind.DATABASE));
    }

    /** As the cloud gets it. */
    private Item open(StoredItem stored) {
        Item item = stored.item();
        if (isRenamed(item) && !item.kind().hasAccount()) {
            String name = newName.orElseThrow() + (item.kind().equals(ItemKind.ARCHIVE) ? "/" + item.archivedId() : "");
            return new Item(item.kind(), "", name, item.properties(), TransferJson.object(), "");
        }
        if (isRenamed(item)) {
            String name = item.kind().equals(ItemKind.ACCOUNT) ? newName.orElseThrow() : item.name();
            return new Item(item.kind(), newName.orElseThrow(), name, item.properties(), TransferJson.object(), "");
        }
        boolean canDecrypt = box.isPresent() && !stored.encryptedSecrets().isEmpty();
        ObjectNode secrets = canDecrypt ? box.get().decrypt(stored) : TransferJson.object();
        return new Item(item.kind(), item.account(), item.name(), item.properties(), secrets, "");
    }

    private boolean isRenamed(Item item) {
        return newName.isPresent()
                && (request.onlyDatabase().isPresent() ? item.kind().isOfDatabase() : item.kind().hasAccount());
    }

    private synchronized void noteKept(Item account) {
        keptAccounts.add(account.name());
    }

    private synchronized void noteRestored(StoredItem stored, Item item) {
        if (stored.hasSecrets() && item.secrets().isEmpty()) {
            withoutSecrets.add(StoredItem.describe(item));
        }
        if (item.kind().equals(ItemKind.DEPLOYMENT)) {
            deployments.add(item.name());
        }
        if (item.kind().equals(ItemKind.ARCHIVE)) {
            archives.add(item.archivedDatabase());
        }
        if (item.kind().equals(ItemKind.VOLUME)) {
            String time = item.properties().path(Item.SNAPSHOT_AT).asText();
            volumes.put(item.name(), (time.isEmpty() ? "had NO SNAPSHOT, and starts as a new one" : "has its state of " + time)
                    + StaleVolumes.warningOf(item, generation.manifest()).orElse(""));
        }
        if (item.kind().equals(ItemKind.HUB)) {
            boolean goesToOwnAccount = !StoredItem.deploymentOf(item).isEmpty() && !isRenamed(item);
            hubs.add(goesToOwnAccount ? item.name() : item.account() + "/" + item.name());
        }
    }
}
