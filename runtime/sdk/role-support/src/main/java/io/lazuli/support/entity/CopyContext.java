package io.lazuli.support.entity;

import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityRef;
import io.lazuli.role.RoleContext;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.typed.PersistenceId;

/** What one copy of an entity is given, and its way to the node. */
record CopyContext(
        EntityHost.Needs needs, long copy, String key, Mailbox mailbox, Optional<WritePipeline> pipeline, RoleContext instance)
        implements EntityContext<Object> {

    @Override
    public PersistenceId persistenceId() {
        return PersistenceId.ofUniqueId(EntityHost.persistenceId(needs.instance().role(), key));
    }

    @Override
    public EntityRef<Object> self() {
        return instance().entity(needs.instance().role(), key);
    }

    @Override
    public void remind(String name, Object command, Duration delay) {
        write(new EntityRequest.Remind(
                copy, EntityLimits.reminder(name), Commands.write(command, needs.json()), EntityLimits.delayMillis(delay)));
    }

    @Override
    public void cancelReminder(String name) {
        write(new EntityRequest.CancelReminder(copy, EntityLimits.reminder(name)));
    }

    /** The node goes by the copy's number alone. The id is checked here so that a mistake does not mix two journals. */
    CompletionStage<Reply> askJournal(Request request) {
        if (!((JournalRequest) request).id().persistenceId().equals(persistenceId().id())) {
            return RequestException.failed("an entity can store only under context.persistenceId()");
        }
        if (request instanceof JournalRequest.WriteEvents) {
            return write(request);
        }
        return pipeline.isPresent() ? pipeline.get().ask(request) : needs.node().ask(request);
    }

    private CompletionStage<Reply> write(Request request) {
        return pipeline.isPresent() ? pipeline.get().write(request) : mailbox.guard(needs.node().ask(request));
    }
}
