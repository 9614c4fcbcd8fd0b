package io.lazuli.vault.keys;

import io.lazuli.api.ApiException;
import io.lazuli.api.keys.MasterKeyApi;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import io.lazuli.service.keys.KeyringException.Reason;
import io.lazuli.vault.keys.KeyState.OwnFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keyring of one node, made of its file and the stored {@link Ring}. Any thread. */
final class StoredKeyring implements Keyring {

    private static final Pattern SEALED = Pattern.compile(SEALED_PREFIX + "([1-9][0-9]{0,8}):");
    private static final String CLEAR_PREFIX = SEALED_PREFIX + "0:";
    private static final long SEAL_PAUSE_MILLIS = 200;
    /** Their pauses last longer than a node takes to look at the ring again. */
    private static final int MAX_SEAL_ATTEMPTS = 50;
    /** After a start the others may take so long to join the cluster, although they serve the store already. */
    static final Duration JOINING = Duration.ofMinutes(1);

    /**
     * @param members the ids of the cluster's members, whatever their state
     * @param blocking reads the file
     * @param random cryptographically strong
     */
    record Needs(String node, Path file, Documents documents, FormatLevel level, Supplier<Set<String>> members,
            Executor blocking, Clock clock, RandomGenerator random) {}

    private final Needs needs;
    private final AtomicReference<KeyState> state;
    private final AtomicReference<OptionalLong> joinedNanos = new AtomicReference<>(OptionalLong.empty());

    StoredKeyring(Needs needs) {
        this.needs = needs;
        this.state = new AtomicReference<>(
                new KeyState(Ring.NONE, new OwnFile(needs.file(), List.of(), Optional.empty()), Map.of()));
    }

    KeyState state() {
        return state.get();
    }

    @Override
    public int generation() {
        return state().ring().generation();
    }

    /** Blocks. */
    OwnFile readFile() {
        try {
            return new OwnFile(needs.file(), MasterKeyFile.read(needs.file()), Optional.empty());
        } catch (IOException e) {
            return new OwnFile(needs.file(), List.of(), Optional.of(e.getMessage()));
        }
    }

    /** Reads the file and the ring. It tells the cloud what the file has, and founds the ring if all members have that key. */
    CompletionStage<KeyState> refresh() {
        return look().thenCompose(seen -> needs.level().hasReached(FormatLevel.TEAMS) && told(seen.ring(), seen) != seen.ring()
                ? update(ring -> told(ring, seen), seen.file()) : CompletableFuture.completedStage(seen));
    }

    /** As {@link #refresh}, but it writes nothing. */
    CompletionStage<KeyState> look() {
        return needs.documents().read(Ring.DOCUMENT)
                .thenApplyAsync(stored -> learn(Ring.parse(stored), readFile()), needs.blocking());
    }

    private Ring told(Ring stored, KeyState seen) {
        Set<String> members = needs.members().get();
        // The others go on waiting for a node whose file is damaged. Else a new cloud would store keys in clear.
        if (stored.generation() == 0 && seen.file().problem().isPresent()) {
            return stored;
        }
        Ring ring = stored.heldBy(needs.node(), seen.file().keys(), members);
        return seen.file().newest().filter(key -> ring.generation() == 0 && members.contains(needs.node()))
                .filter(key -> ring.lacking(key.id(), deciding(ring)).isEmpty())
                .map(key -> ring.under(key, Map.of(), needs.clock().epochMillis(), needs.random())).orElse(ring);
    }

    /**
     * The nodes that must have a key for the cloud to take it. At first those that have ever told count too. Else the first node
     * of a cloud that starts again would be alone, and would lock the others out with a key of its own.
     */
    Set<String> deciding(Ring ring) {
        Set<String> nodes = new HashSet<>(needs.members().get());
        long nowNanos = needs.clock().nanos();
        if (nodes.contains(needs.node())) {
            joinedNanos.updateAndGet(known -> OptionalLong.of(known.orElse(nowNanos)));
        }
        if (nowNanos - joinedNanos.get().orElse(nowNanos) < JOINING.toNanos()) {
            nodes.addAll(ring.holders().keySet());
        }
        return nodes;
    }

    /** During an upgrade a cloud cannot take a key yet, so it lacks none. */
    Optional<String> warning(KeyState known) {
        return known.ring().generation() == 0 && known.file().isAbsent() && !needs.level().hasReached(FormatLevel.TEAMS)
                ? Optional.empty() : known.warning(needs.node(), deciding(known.ring()));
    }

    private CompletionStage<KeyState> update(UnaryOperator<Ring> change, OwnFile file) {
        return needs.documents().update(Ring.DOCUMENT, stored -> change.apply(Ring.parse(stored)).text())
                .thenApply(text -> learn(Ring.parse(Optional.of(text)), file));
    }

    private KeyState learn(Ring ring, OwnFile file) {
        return state.updateAndGet(known -> known.with(ring, file));
    }

    @Override
    public CompletionStage<String> seal(String context, String value) {
        return seal(context, value, 1);
    }

    /** It always reads the ring, so that no value is sealed by a generation that has ended. */
    private CompletionStage<String> seal(String context, String value, int attempt) {
        return look().thenCompose(seen -> seen.ring().generation() > 0 ? CompletableFuture.completedStage(seen) : refresh())
                .thenCompose(known -> {
                    if (known.ring().generation() > 0) {
                        return CompletableFuture.completedStage(encrypt(known, context, value));
                    }
                    if (staysClear(known)) {
                        return CompletableFuture.completedStage(value.startsWith(SEALED_PREFIX) ? CLEAR_PREFIX + value : value);
                    }
                    if (attempt == MAX_SEAL_ATTEMPTS) {
                        throw new KeyringException(Reason.NOT_YET,
                                "not all nodes have told yet whether they have the master key; 'lazuli key status' shows them");
                    }
                    Executor later =
                            CompletableFuture.delayedExecutor(SEAL_PAUSE_MILLIS, TimeUnit.MILLISECONDS, needs.blocking());
                    return CompletableFuture.runAsync(() -> { }, later).thenCompose(paused -> seal(context, value, attempt + 1));
                });
    }

    /** Of a cloud without a ring. False if it is about to have one. */
    private boolean staysClear(KeyState known) {
        if (known.file().problem().isPresent()) {
            throw new KeyringException(Reason.MISSING, needs.node() + " has no master key: " + known.file().lack());
        }
        // A new cloud goes from the first level to the highest in one step. A level between them is that of an upgrade.
        boolean upgrading = needs.level().current() > FormatLevel.FIRST && !needs.level().hasReached(FormatLevel.TEAMS);
        return known.file().isAbsent() || upgrading || !known.disagreeing(deciding(known.ring())).isEmpty();
    }

    private String encrypt(KeyState known, String context, String value) {
        requireUnlocked(known);
        int generation = known.ring().generation();
        return SEALED_PREFIX + generation + ":"
                + Gcm.encrypt(known.dataKeys().get(generation), context, value.getBytes(StandardCharsets.UTF_8), needs.random());
    }

    @Override
    public CompletionStage<String> open(String context, String stored) {
        if (!Keyring.isSealed(stored)) {
            return CompletableFuture.completedStage(
                    stored.startsWith(CLEAR_PREFIX) ? stored.substring(CLEAR_PREFIX.length()) : stored);
        }
        Matcher head = SEALED.matcher(stored);
        if (!head.lookingAt()) {
            return CompletableFuture.failedStage(lost(context, "is damaged"));
        }
        int generation = Integer.parseInt(head.group(1));
        KeyState known = state();
        boolean upToDate =
                known.dataKeys().containsKey(generation) || (generation < known.ring().generation() && !known.isLocked());
        return (upToDate ? CompletableFuture.completedStage(known) : look()).thenApply(current -> {
            byte[] key = current.dataKeys().get(generation);
            if (key == null) {
                requireUnlocked(current);
                throw lost(context, "was encrypted under a master key that is lost");
            }
            return Gcm.decrypt(key, context, stored.substring(head.end())).map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                    .orElseThrow(() -> lost(context, "is damaged"));
        });
    }

    private static KeyringException lost(String context, String how) {
        return new KeyringException(Reason.LOST, "the stored value of " + context + " " + how + "; set or roll it anew");
    }

    private void requireUnlocked(KeyState known) {
        if (known.isLocked()) {
            throw new KeyringException(Reason.MISSING, known.lack(needs.node()));
        }
    }

    /**
     * Makes this node's newest key the one in use, in one write. A repetition changes nothing.
     *
     * @param to the id that this key must have; empty for any
     * @param lost whether the data keys that this node cannot open are given up
     */
    CompletionStage<KeyState> change(String to, boolean lost) {
        if (!needs.level().hasReached(FormatLevel.TEAMS)) {
            return CompletableFuture.failedStage(ApiException.nodesTooOld("master keys", FormatLevel.TEAMS));
        }
        return refresh().thenCompose(seen -> {
            MasterKey key = seen.file().newest().filter(newest -> to.isEmpty() || newest.id().equals(to)).orElseThrow(() ->
                    new ApiException(409, MasterKeyApi.NOT_ON_ALL_NODES,
                            needs.node() + " lacks the new key: " + seen.file().lack()));
            return update(ring -> changed(seen.with(ring, seen.file()), key, lost), seen.file());
        });
    }

    private Ring changed(KeyState known, MasterKey key, boolean lost) {
        Ring ring = known.ring();
        Set<String> members = needs.members().get();
        if (ring.masterId().equals(Optional.of(key.id()))) {
            return ring;
        }
        List<String> lacking = ring.lacking(key.id(), members);
        if (!lacking.isEmpty()) {
            throw new ApiException(409, MasterKeyApi.NOT_ON_ALL_NODES,
                    "the new key " + key.id() + " is not the last one in the file of " + String.join(", ", lacking));
        }
        if (!lost) {
            requireUnlocked(known);
        } else if (known.isLocked() && ring.lacking(ring.masterId().orElseThrow(), members).size() < members.size()) {
            throw new ApiException(409, "MasterKeyNotLost", "a node has the key in use; 'lazuli key status' shows which");
        }
        if (ring.generation() >= Ring.MAX_GENERATIONS) {
            throw new ApiException(409, "TooManyMasterKeys",
                    "a cloud can have " + Ring.MAX_GENERATIONS + " master keys in its life");
        }
        return ring.under(key, known.dataKeys(), needs.clock().epochMillis(), needs.random());
    }
}
