package io.lazuli.support.workflow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The events of one episode of a history, grouped for replay by a {@link Script}. */
final class EpisodeEvents {

    long timeMillis;
    /** The incoming events, preceded by the marker of an exceeded limit if there is one. */
    final List<HistoryEvent> incoming = new ArrayList<>();
    /** The actions that the code has not taken yet, by their ids. */
    final NavigableMap<Integer, HistoryEvent.Taken> recorded = new TreeMap<>();
    /** The events before it, its start and what has come in. Marks and sent signals do not count. */
    int events;
    boolean followsRewind;

    /**
     * Splits a history into episodes. The last one is the fresh episode.
     *
     * @param eventsBefore counted as {@link #events} is, with the actions
     */
    static Deque<EpisodeEvents> of(Episode episode, int eventsBefore) {
        Deque<EpisodeEvents> episodes = new ArrayDeque<>();
        Map<Integer, EpisodeEvents> ofSentSignals = new HashMap<>();
        EpisodeEvents next = new EpisodeEvents();
        int events = eventsBefore;
        for (List<HistoryEvent> part : List.of(episode.past(), episode.fresh())) {
            for (HistoryEvent event : part) {
                switch (event) {
                    case HistoryEvent.Rewound rewound -> next.followsRewind = true;
                    case HistoryEvent.LimitExceeded limit -> next.incoming.add(limit);
                    case HistoryEvent.EpisodeStarted started -> {
                        next.timeMillis = started.timeMillis();
                        next.events = ++events;
                        episodes.add(next);
                        next = new EpisodeEvents();
                    }
                    case HistoryEvent.Taken taken -> {
                        // Earlier versions let new code leave out a sent signal, and give its id to a later action.
                        Optional.ofNullable(ofSentSignals.remove(taken.step()))
                                .ifPresent(earlier -> earlier.recorded.remove(taken.step()));
                        episodes.getLast().recorded.put(taken.step(), taken);
                        if (taken instanceof HistoryEvent.SignalSent) {
                            ofSentSignals.put(taken.step(), episodes.getLast());
                        } else {
                            events++;
                        }
                    }
                    default -> {
                        episodes.getLast().incoming.add(event);
                        episodes.getLast().events = ++events;
                    }
                }
            }
        }
        return episodes;
    }
}
