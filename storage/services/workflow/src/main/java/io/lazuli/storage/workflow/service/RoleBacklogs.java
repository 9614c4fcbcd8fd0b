package io.lazuli.storage.workflow.service;

import io.lazuli.kernel.Clock;
import io.lazuli.service.Hooks;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Counts the open work of a workflow role. It reads rows, so a hub whose workflows all sleep is not woken. The hub itself is
 * asked if it has much work, or mail that is due. That wakes it, and it turns the mail into work of the right role.
 */
record RoleBacklogs(Hubs hubs, Function<HubName, CompletionStage<HubReply.Overview>> overviews, Clock clock)
        implements Hooks.OpenWork {

    /** Of episodes, and of steps. */
    static final int MAX_READ_ROWS = 128;

    @Override
    public CompletionStage<Long> of(String account, String deployment, String role) {
        HubName hub = HubName.ofDeployment(account, deployment);
        return hubs.directory().find(hub).thenCompose(entry -> {
            if (entry.isEmpty()) {
                return CompletableFuture.completedStage(0L);
            }
            HubReader rows = hubs.rows(HubLocation.of(account, entry.get()));
            return rows.header().thenCompose(header -> header.map(Header::getPaused).orElse(true)
                    ? CompletableFuture.completedStage(0L) : count(hub, rows, role));
        });
    }

    /** Mail becomes an episode, and an episode becomes steps. Reads in that order miss no work that moves on meanwhile. */
    private CompletionStage<Long> count(HubName hub, HubReader rows, String role) {
        return isDue(rows, HubRows.MAIL).thenCombine(isDue(rows, HubRows.LONG_MAIL), Boolean::logicalOr).thenCompose(due -> due
                ? ask(hub, role)
                : page(rows, HubRows.OPEN_EPISODE).thenCompose(episodes -> page(rows, HubRows.TASK).thenCompose(
                        steps -> episodes.more() || steps.more() ? ask(hub, role)
                                : CompletableFuture.completedStage(count(episodes, steps, role)))));
    }

    private static long count(RowPage episodes, RowPage steps, String role) {
        return episodes.rows().stream().map(row -> HubRows.parse(OpenEpisode.parser(), row.value()))
                .filter(episode -> episode.getHeldByCount() == 0 && belongs(true, episode.getName(), role)).count()
                + steps.rows().stream()
                .filter(row -> belongs(false, HubRows.parse(OpenTask.parser(), row.value()).getName(), role)).count();
    }

    private CompletionStage<Long> ask(HubName hub, String role) {
        return overviews.apply(hub).thenApply(overview -> overview.lanes().stream()
                .filter(lane -> !lane.held() && belongs(lane.episodes(), lane.name(), role))
                .mapToLong(HubReply.LaneView::open).sum());
    }

    /** A workflow has the name of its role, and a step is {@code ROLE.STEP}. */
    static boolean belongs(boolean episode, String name, String role) {
        String lower = name.toLowerCase(Locale.ROOT);
        return episode ? lower.equalsIgnoreCase(role) : lower.startsWith(role.toLowerCase(Locale.ROOT) + ".");
    }

    private CompletionStage<Boolean> isDue(HubReader rows, byte tag) {
        return rows.page(RowRange.ascending(HubRows.first(tag), HubRows.mail(tag, clock.epochMillis() + 1, 0), 1))
                .thenApply(page -> !page.rows().isEmpty());
    }

    private static CompletionStage<RowPage> page(HubReader rows, byte tag) {
        return rows.page(RowRange.ascending(HubRows.first(tag), HubRows.end(tag), MAX_READ_ROWS));
    }
}
