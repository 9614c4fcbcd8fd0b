package io.lazuli.storage.workflow.service;

import io.lazuli.api.monitor.HubFacts;
import io.lazuli.kernel.Blocking;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.client.Selection;
import io.lazuli.storage.workflow.client.Snapshot;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Gathers the facts of hubs for the doctor, in an answer of bounded size. It blocks. */
record HubDiagnosis(HubSurvey survey) implements Supplier<Object> {

    private static final int MAX_HUBS = 30;
    private static final int MAX_EXAMPLES = 3;
    private static final int MAX_NAMES = 5;
    private static final int MAX_REASON_CHARS = 400;
    private static final Selection HELD = new Selection(Set.of(Phase.HELD), 0, Selection.END_OF_TIME, "");

    @Override
    public HubFacts get() {
        HubSurvey.Result result = survey.take();
        List<HubSurvey.Look> notable = result.looks().stream().filter(look -> look.header().getPaused()
                || look.count(Phase.HELD) > 0 || !look.unserved().isEmpty() || !longHistories(look).isEmpty()).toList();
        return new HubFacts(result.hubs(), result.hubs() - result.looks().size(), notable.size(),
                notable.stream().limit(MAX_HUBS).map(this::describe).toList());
    }

    private HubFacts.Hub describe(HubSurvey.Look look) {
        HubName name = look.place().name();
        List<Snapshot> held = look.count(Phase.HELD) == 0 ? List.of()
                : Blocking.await(survey.hubs().client(name).list(HELD, false, MAX_EXAMPLES, "", false)).values();
        return new HubFacts.Hub(name.account(), name.name(), look.header().getPaused(), look.count(Phase.HELD),
                held.stream().map(Snapshot::head).map(head ->
                        new HubFacts.Held(head.getId(), Events.shortened(head.getHold().getReason(), MAX_REASON_CHARS))).toList(),
                look.unserved().stream().limit(MAX_NAMES).map(lane ->
                        new HubFacts.Unserved(lane.episodes(), lane.name(), lane.version(), lane.large(), lane.open())).toList(),
                longHistories(look));
    }

    private List<HubFacts.LongHistory> longHistories(HubSurvey.Look look) {
        if (look.header().getBytes() == 0) {
            return List.of();
        }
        HubReader rows = survey.hubs().rows(look.place());
        RowRange first = RowRange.ascending(HubRows.first(HubRows.LONG_HISTORY), HubRows.end(HubRows.LONG_HISTORY), MAX_EXAMPLES);
        return Blocking.await(rows.page(first)).rows().stream()
                .flatMap(row -> Blocking.await(rows.head(HubRows.idOf(row.key()))).stream())
                .map(head -> new HubFacts.LongHistory(head.getId(), head.getHistoryEvents(), WorkflowLimits.MAX_HISTORY_EVENTS,
                        head.getHistoryBytes(), WorkflowLimits.MAX_HISTORY_BYTES)).toList();
    }
}
