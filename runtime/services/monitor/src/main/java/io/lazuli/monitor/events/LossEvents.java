package io.lazuli.monitor.events;

import io.lazuli.api.Resource;
import io.lazuli.host.unsaved.LossOutbox;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the events about files that have gone with their instance. */
record LossEvents(StoredEvents log, FormatLevel level) implements LossOutbox.Sink {

    private static final Logger LOG = LoggerFactory.getLogger(LossEvents.class);

    @Override
    public boolean record(List<LossOutbox.Loss> losses) {
        // The recorder of an older node expects no second writer.
        if (!level.hasReached(FormatLevel.VOLUMES)) {
            return false;
        }
        try {
            log.add(losses.stream().map(loss -> new EventLog.Event(
                    loss.atMillis(), EventLog.Severity.WARNING, EventLog.Kind.INSTANCE, "files-deleted", loss.deployment(),
                    loss.message(), loss.project().equals(Resource.DEFAULT_PROJECT) ? null : loss.project())).toList());
            return true;
        } catch (FencedException | StoreUnavailableException e) {
            LOG.debug("The events about deleted files wait", e);
            return false;
        }
    }
}
