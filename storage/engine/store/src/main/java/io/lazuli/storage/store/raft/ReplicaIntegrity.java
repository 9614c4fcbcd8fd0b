package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.util.Utils;
import com.google.protobuf.Message;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.transport.GroupEndpoint;
import io.lazuli.storage.store.raft.transport.RaftTransport;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** The {@link RaftIntegrity} of a {@link JRaftGroup}, and its answers to the same part of its peers. */
final class ReplicaIntegrity implements RaftIntegrity, GroupEndpoint, AutoCloseable {

    /** The question for a snapshot. The least index follows. The answer is where to copy it from, or one of the two below. */
    private static final String LEND = "lend ";
    private static final String VOTERS = "voters";
    private static final String SOUND = "sound";
    private static final String NOT_YET = "not yet";
    private static final String NONE = "none";
    /** So long a peer may need to take a snapshot. */
    private static final int MAX_LEND_QUESTIONS = 100;
    private static final long LEND_RETRY_MILLIS = 200;

    private final NodeImpl node;
    private final RaftTransport transport;
    private final ReplicaStorage storage;
    private final RaftStateMachine machine;
    private final Voters voters;
    private final Snapshots snapshots;
    private final SnapshotLoans loans;
    private volatile SnapshotCopier fetching;
    private volatile boolean closed;

    ReplicaIntegrity(
            NodeImpl node, RaftTransport transport, ReplicaStorage storage, RaftStateMachine machine, Voters voters,
            Snapshots snapshots) {
        this.node = node;
        this.transport = transport;
        this.storage = storage;
        this.machine = machine;
        this.voters = voters;
        this.snapshots = snapshots;
        this.loans = new SnapshotLoans(storage.snapshots());
    }

    @Override
    public Optional<String> refusal(Message request) {
        return storage.guard().refusal(request, System.nanoTime());
    }

    @Override
    public void matched(long term, long index) {
        storage.guard().matched(term, index);
    }

    @Override
    public String answer(String question) {
        if (question.equals(VOTERS)) {
            return String.join(" ", voters.newest().stream().map(voter -> Voters.peer(voter).address()).toList());
        }
        if (question.equals(SOUND)) {
            return Boolean.toString(node.getNodeState().isActive() && isVoter() && storage.guard().isConfirmed()
                    && !machine.isDamaged() && !storage.log().isDamaged());
        }
        return question.startsWith(LEND) ? lend(Long.parseLong(question.substring(LEND.length()))) : machine.answer(question);
    }

    private String lend(long leastIndex) {
        if (!storage.guard().isConfirmed()) {
            return NONE;
        }
        if (!lacksSnapshot() && storage.snapshots().getLastSnapshotIndex() >= leastIndex) {
            return loans.lend().orElse(NONE);
        }
        return snapshots.takeSoon() ? NOT_YET : NONE;
    }

    @Override
    public Optional<Contradiction> contradiction() {
        return storage.guard().contradiction();
    }

    @Override
    public Optional<String> logFileDamage() throws IOException {
        return storage.log().fileDamage();
    }

    @Override
    public void verifyLog(LongConsumer pace) throws IOException {
        try {
            storage.log().verify(pace);
        } catch (NullPointerException libraryIsShutDown) {
            if (!closed) {
                throw libraryIsShutDown;
            }
            throw new IOException("the replica is closed", libraryIsShutDown);
        }
    }

    @Override
    public boolean verifySnapshot(LongConsumer pace) throws IOException {
        return storage.snapshots().verifyNewest(pace);
    }

    @Override
    public boolean lacksSnapshot() {
        return storage.snapshots().lacksNewest();
    }

    @Override
    public void fetchSnapshot() throws IOException {
        List<String> failures = new ArrayList<>();
        for (PeerId voter : voters.newest()) {
            if (closed || voter.getEndpoint().equals(transport.self())) {
                continue;
            }
            try {
                copy(borrow(Voters.peer(voter)));
                return;
            } catch (IOException | CompletionException e) {
                failures.add(voter.getEndpoint() + ": " + Failures.cause(e).getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
        throw new IOException(failures.isEmpty() ? "there is no other copy" : String.join("; ", failures));
    }

    private String borrow(RaftPeer peer) throws IOException, InterruptedException {
        String question = LEND + Math.max(storage.snapshots().getLastSnapshotIndex(), 1);
        String answer = ask(peer, question).toCompletableFuture().join();
        for (int asked = 1; answer.equals(NOT_YET) && asked < MAX_LEND_QUESTIONS && !closed; asked++) {
            TimeUnit.MILLISECONDS.sleep(LEND_RETRY_MILLIS);
            answer = ask(peer, question).toCompletableFuture().join();
        }
        if (answer.equals(NOT_YET) || answer.equals(NONE)) {
            throw new IOException("it has no sound snapshot to send");
        }
        return answer;
    }

    private void copy(String uri) throws IOException, InterruptedException {
        Path directory = storage.directory().resolve(FetchedSnapshot.DIRECTORY);
        SnapshotCopier copier;
        synchronized (this) {
            if (closed) {
                throw new IOException("the replica is closed");
            }
            DurableFiles.deleteTree(directory);
            DurableFiles.createDirectories(directory);
            copier = storage.snapshotsIn(directory, this::admit).startToCopyFrom(uri, new SnapshotCopierOptions(
                    node.getGroupId(), node.getRpcService(), node.getTimerManager(), node.getRaftOptions(), node.getOptions()));
            fetching = copier;
        }
        if (copier == null) {
            throw new IOException("it cannot be reached");
        }
        copier.join();
        if (!copier.isOk() || copier.getReader() == null) {
            throw new IOException("its snapshot has not arrived sound: " + copier.getErrorMsg());
        }
        // The reader stays open: it holds no file, and to close the last one would delete the snapshot.
    }

    private void admit(StoredSnapshot arrived) throws IOException {
        Optional<String> evidence = storage.guard().evidence(arrived.terms());
        if (evidence.isPresent()) {
            throw new IOException(evidence.get());
        }
        if (arrived.position().term() > storage.mark().current().term()) {
            throw new IOException("it is of a term that this replica has not reached");
        }
    }

    @Override
    public CompletionStage<String> ask(RaftPeer peer, String question) {
        return transport.ask(Voters.peerId(peer).getEndpoint(), node.getGroupId(), question);
    }

    @Override
    public CompletionStage<List<RaftPeer>> votersOf(RaftPeer peer) {
        return ask(peer, VOTERS)
                .thenApply(answer -> Stream.of(answer.split(" ")).filter(one -> !one.isEmpty()).map(RaftPeer::new).toList());
    }

    @Override
    public CompletionStage<Boolean> isSound(RaftPeer peer) {
        return ask(peer, SOUND).thenApply(Boolean::parseBoolean);
    }

    @Override
    public boolean isVoter() {
        return voters.newest().contains(node.getServerId());
    }

    /** Called every now and then. */
    void endIdleLoans() {
        loans.endIdle(System.nanoTime());
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        Utils.closeQuietly(fetching);
        loans.close();
    }
}
