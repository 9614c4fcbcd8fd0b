package io.lazuli.fabric.state;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.service.Hooks;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.storage.journal.JournalRemoval;
import io.lazuli.storage.journal.RoleJournals;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.RowStore;
import io.lazuli.support.link.RequestException;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** What actors, entities and workflows store, as the parts of a node reach it. */
public final class RoleState implements StoredState {

    private final RowStore store;
    private final Executor executor;
    private final RoleJournals journals;
    private final JournalRequests requests;
    private final Supplier<List<Hooks.DeploymentData>> others;

    /** @param others what other services keep for deployments */
    public RoleState(ActorSystem<?> system, RowStore store, LeaderBoard leaders, Supplier<List<Hooks.DeploymentData>> others) {
        this.others = others;
        this.store = store;
        this.executor = system.executionContext();
        this.requests = new JournalRequests(leaders::takesGrowth, store.formatLevel()::current);
        this.journals = new RoleJournals(new RoleJournals.Needs(
                store, () -> groupsWithRoom(leaders), store.formatLevel()::current,
                FabricDurableSerializer.IDENTIFIER, new SecureRandom(), executor), system.settings().config());
    }

    public RoleJournals journals() {
        return journals;
    }

    public JournalRequests requests() {
        return requests;
    }

    /** For one run of an actor role. */
    public ActorJournals of(InstanceSpec instance) {
        return new ActorJournals(journals, requests, instance, executor);
    }

    @Override
    public CompletionStage<Holdings> holdings(String deployment) {
        CompletionStage<Holdings> found = new JournalRemoval(store, executor, deployment).holdings()
                .thenApply(journal -> new Holdings(journal.any(), journal.adopted()));
        for (Hooks.DeploymentData other : others.get()) {
            found = found.thenCombine(
                    other.existsFor(deployment), (held, exists) -> new Holdings(held.any() || exists, held.adopted()));
        }
        return found.handle((held, failure) -> {
            if (failure != null) {
                throw new FabricException(FabricErrorCode.UNAVAILABLE, "the store did not answer; try again", failure);
            }
            return held;
        });
    }

    @Override
    public CompletionStage<Void> dispose(String deployment, long revision, Disposal disposal) {
        return disposal == Disposal.KEEP ? CompletableFuture.completedFuture(null)
                : new JournalRemoval(store, executor, deployment).delete(revision, disposal != Disposal.DELETE,
                        fence -> CompletableFuture.allOf(others.get().stream()
                                .map(other -> other.delete(deployment, fence).toCompletableFuture())
                                .toArray(CompletableFuture<?>[]::new)));
    }

    private static List<Integer> groupsWithRoom(LeaderBoard leaders) {
        List<Integer> groups = leaders.groups().stream().filter(leaders::takesGrowth).toList();
        if (groups.isEmpty()) {
            throw new RequestException("no group of the store is known to have room");
        }
        return groups;
    }
}
