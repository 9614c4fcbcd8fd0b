package io.lazuli.support.workflow;

import java.util.List;

/**
 * A workflow for which something has come in.
 *
 * @param executionId the seed of its random numbers, ids and idempotency keys
 * @param past the recorded episodes
 * @param fresh an {@link HistoryEvent.EpisodeStarted} and what has come in. All of them count as processed
 * @param showsSentSignals false if the past lacks those events, as that from a hub of an earlier version does
 */
public record Episode(
        String workflowId, String executionId, List<HistoryEvent> past, List<HistoryEvent> fresh, boolean showsSentSignals) {}
