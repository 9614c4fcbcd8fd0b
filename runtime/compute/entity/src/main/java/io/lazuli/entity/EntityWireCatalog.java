package io.lazuli.entity;

import io.lazuli.kernel.wire.WireCatalog;
import io.lazuli.role.EntityException;
import io.lazuli.support.link.Reply;

/** The messages about entities: 1550–1579. */
public final class EntityWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(1550, ShardId.class)
                .message(1551, ShardActor.Locate.class)
                .message(1552, ShardActor.Invoke.class)
                .message(1553, ShardActor.Describe.class)
                .message(1554, ShardActor.Described.class)
                .message(1555, ShardRouter.Located.class)
                .message(1556, ShardRouter.Answered.class)
                .message(1557, ShardRouter.Closed.class)
                .message(1558, Reply.Result.class)
                .message(1559, EntityException.Reason.class)
                .message(1560, HostReporter.Reported.class)
                .message(1561, HostReport.class)
                .message(1562, HostReport.Ready.class)
                .message(1563, EntityOperations.Listing.class)
                .message(1564, EntityOperations.LiveKey.class)
                .message(1565, ShardRelay.Invokes.class)
                .message(1566, ShardRelay.Item.class)
                .message(1567, ShardRouter.Answers.class);
    }
}
