package io.lazuli.entity;

import io.lazuli.kernel.Clock;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.entity.Call;
import io.lazuli.support.entity.KeyProxy;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Reply;
import java.util.concurrent.Executor;

/** The way to one instance of an actor role. Its node's agent keeps it unique, so nothing is claimed or confirmed. */
final class ActorShard implements Shard {

    private final Endpoint code;
    private final Executor actor;
    private final Clock clock;
    private final KeyProxy mailbox = new KeyProxy("");

    ActorShard(Endpoint code, Executor actor, Clock clock) {
        this.code = code;
        this.actor = actor;
        this.clock = clock;
        mailbox.activated(CopyRequest.ACTOR);
    }

    @Override
    public long epoch() {
        return 0;
    }

    @Override
    public void call(Call offered) {
        mailbox.add(offered, clock.nanos());
        for (Call call : mailbox.deliver()) {
            code.ask(new CopyRequest.Deliver(CopyRequest.ACTOR, call.command(), call.leftMillis(clock.nanos())))
                    .thenAcceptAsync(reply -> {
                        mailbox.answered(call, clock.nanos());
                        call.result().complete(reply instanceof Reply.Result result ? result
                                : Reply.Result.failed(Reason.UNAVAILABLE, "the actor has ended"));
                    }, actor);
        }
    }

    @Override
    public void tick() {
        if (mailbox.hasOverdue(clock.nanos())) {
            code.ask(new CopyRequest.Expire(CopyRequest.ACTOR));
        }
    }

    @Override
    public void drain() {}

    @Override
    public boolean isDrained() {
        return mailbox.size() == 0;
    }

    @Override
    public void close(String why) {
        mailbox.close(why);
    }

    @Override
    public EntityOperations.Listing describe(String key, String node) {
        return EntityOperations.Listing.EMPTY;
    }
}
