package io.lazuli.storage.service.placement;

import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.service.Hooks;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.chunk.placement.ChunkPlacement.Report;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.store.keeper.Retirements;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Gathers the facts for {@link RemovalRules}. A replacement is never refused: the node's copies are gone already. */
public record RemovalCheck(
        ChunkPlacement chunks, BooleanSupplier usesSlots, Retirements retirements, MovedAddresses moved, Executor executor)
        implements Hooks.Retire, Hooks.ChunkHolders {

    /** A node reads the slot table shortly after its start. */
    private static final int MAX_TABLE_POLLS = 20;
    private static final long TABLE_POLL_MILLIS = 250;

    @Override
    public Optional<String> addressOf(String node) {
        return chunks.table().flatMap(table -> find(node, table)).map(member -> moved.addressOf(member.raftAddress()));
    }

    @Override
    public CompletionStage<Optional<String>> refusal(Order order) {
        if (order.replaced() || !usesSlots.getAsBoolean()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return report(MAX_TABLE_POLLS).thenCombineAsync(retirements.read(), (report, retired) -> report.isEmpty()
                ? Optional.of("the cloud has just started, and the room of its nodes is not known yet. Try again in a minute")
                : find(order.node(), report.get().table())
                        .flatMap(member -> RemovalRules.refusal(member, order.fewerCopies(), report.get(), retired)), executor);
    }

    /** The slot table follows the store's retirements by itself. */
    @Override
    public CompletionStage<Void> retired(Order order) {
        return CompletableFuture.completedStage(null);
    }

    private CompletionStage<Optional<Report>> report(int pollsLeft) {
        if (chunks.table().filter(table -> !table.members().isEmpty()).isPresent()) {
            return chunks.report();
        }
        if (pollsLeft == 0) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        Executor later = CompletableFuture.delayedExecutor(TABLE_POLL_MILLIS, TimeUnit.MILLISECONDS, executor);
        return CompletableFuture.completedFuture(pollsLeft - 1).thenComposeAsync(this::report, later);
    }

    /** If a new node has the address of a lost one, the address means the new one. */
    private Optional<SlotMember> find(String name, SlotTable table) {
        return table.members().values().stream()
                .filter(member -> member.node().value().equals(name) || moved.addressOf(member.raftAddress()).equals(name))
                .max(Comparator.comparing(member -> member.state() != SlotMember.State.LOST));
    }
}
