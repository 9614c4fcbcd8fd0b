package io.lazuli.host.agent;

import io.lazuli.host.instance.RoleInstance;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.web.WebInstance;
import org.apache.pekko.actor.typed.ActorRef;

/** A copy of an instance that a {@link NodeAgent} has started, with its supervisor and what that has last said. */
record Running(InstanceSpec spec, ActorRef<RoleInstance.Command> instance, InstanceStatus status, boolean stopping) {

    /** An instance that is being drained does not know yet that it stops. */
    InstanceStatus shown() {
        return !stopping || status.port() == 0 ? status : new InstanceStatus(
                status.key(), status.generation(), InstanceState.STOPPING, status.restartCount(), status.sinceMillis(),
                status.lastError(), status.pid(), status.port(), status.failures());
    }

    WebInstance published(String host) {
        return new WebInstance(spec, host, status.port(), shown().state(), status.lastError());
    }

    AssignmentPlan.Held held() {
        return new AssignmentPlan.Held(spec, stopping);
    }
}
