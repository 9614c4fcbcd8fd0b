package io.lazuli.bench.role;

import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;

/** A queue role that does nothing with its messages. */
public final class Discarder implements QueueRole {

    @Override
    public void onMessage(RoleMessage message, RoleContext context) {}
}
