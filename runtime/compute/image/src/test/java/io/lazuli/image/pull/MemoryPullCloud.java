package io.lazuli.image.pull;

import io.lazuli.api.ApiException;
import io.lazuli.image.store.ImageStore;
import io.lazuli.image.store.ImageStore.Sender;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.security.RefusedException;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.service.network.ProjectEgress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** What a pull needs of the cloud. Its egress refuses all but the names that a test has given. */
final class MemoryPullCloud implements ImageStore, Documents, SecretValues, ProjectEgress {

    final Map<String, String> secrets = new ConcurrentHashMap<>();
    final Map<String, InetSocketAddress> reachable = new ConcurrentHashMap<>();
    final AtomicInteger busyPuts = new AtomicInteger();
    final Semaphore failedPuts = new Semaphore(0);
    volatile long maxImageBytes = Long.MAX_VALUE;

    private final Map<String, byte[]> blobs = new ConcurrentHashMap<>();
    private final Map<String, String> documents = new ConcurrentHashMap<>();

    @Override
    public Set<String> architectures() {
        return Set.of("amd64", "arm64");
    }

    @Override
    public long maxImageBytes() {
        return maxImageBytes;
    }

    @Override
    public List<Blob> missing(Sender sender, List<Blob> wanted) {
        return wanted.stream().filter(blob -> read(sender, blob.digest()).isEmpty()).toList();
    }

    @Override
    public void put(Sender sender, Blob blob, InputStream bytes) throws IOException {
        if (busyPuts.getAndDecrement() > 0) {
            throw ApiException.busy("too many uploads");
        }
        try {
            blobs.put(sender.project() + blob.digest(), bytes.readAllBytes());
        } catch (IOException e) {
            failedPuts.release();
            throw e;
        }
    }

    @Override
    public Blob putManifest(Sender sender, byte[] manifest) {
        blobs.put(sender.project() + Digests.of(manifest), manifest);
        return Digests.blobOf(manifest);
    }

    @Override
    public Optional<byte[]> read(Sender sender, String digest) {
        return Optional.ofNullable(blobs.get(sender.project() + digest));
    }

    @Override
    public CompletionStage<Optional<String>> read(String name) {
        return CompletableFuture.completedStage(Optional.ofNullable(documents.get(name)));
    }

    @Override
    public CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        return CompletableFuture.completedStage(documents.compute(name, (key, text) -> change.apply(Optional.ofNullable(text))));
    }

    @Override
    public CompletionStage<Optional<Integer>> newest(String project, String name) {
        return value(project, name, 1).thenApply(value -> value.map(any -> 1));
    }

    @Override
    public CompletionStage<Optional<String>> value(String project, String name, int version) {
        return CompletableFuture.completedStage(Optional.ofNullable(secrets.get(name)));
    }

    @Override
    public List<InetSocketAddress> resolve(String project, String host, int port) throws IOException {
        return List.of(Optional.ofNullable(reachable.get(host)).orElseThrow(() -> new RefusedException("may not reach " + host)));
    }
}
