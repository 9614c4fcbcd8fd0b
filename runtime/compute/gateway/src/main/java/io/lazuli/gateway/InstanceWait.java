package io.lazuli.gateway;

import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.ServedRole;
import java.util.Optional;

/**
 * Decides whether a request may wait for an instance, and owns its slot meanwhile. A request to a role that is on demand
 * or stops first has a {@link Hold}. Any other has a permit of {@link SharedState#waitingRequests}.
 */
final class InstanceWait {

    private enum Slot { NONE, PERMIT, HOLD }

    private final ProxyLoop loop;
    private final Downstream client;
    private final RequestHead request;
    private final Runnable onRelease;
    private final SharedState shared;
    private Slot slot = Slot.NONE;
    /** It outlasts the slot, until an answer begins. */
    private Hold hold;
    private boolean reachesReadyInstance;

    /** @param onRelease dispatches the request when its {@link HeldRequestQueue} releases it */
    InstanceWait(ProxyLoop loop, Downstream client, RequestHead request, Runnable onRelease) {
        this.loop = loop;
        this.client = client;
        this.request = request;
        this.onRelease = onRelease;
        shared = loop.shared;
    }

    /** Takes or keeps a slot. Returns the refusal if the request may not wait. */
    Optional<Page> await(ServedRole role, int bufferedBytes, long waitedNanos, long nowNanos) {
        reachesReadyInstance = !role.ready().isEmpty();
        if (loop.stoppingQuickly()) {
            return Optional.of(Pages.STOPPED);
        }
        if (role.demand() != null) {
            return holdOrRefuse(role, bufferedBytes, waitedNanos, nowNanos);
        }
        long limitNanos = role.waitNanos(loop.times.instanceWaitNanos(), nowNanos);
        if (waitedNanos >= limitNanos || (slot != Slot.PERMIT && !shared.waitingRequests.tryAcquire())) {
            return Optional.of(shared.pages.unavailable(role));
        }
        if (slot != Slot.PERMIT) {
            leave();
            slot = Slot.PERMIT;
        }
        return Optional.empty();
    }

    private Optional<Page> holdOrRefuse(ServedRole role, int bufferedBytes, long waitedNanos, long nowNanos) {
        Optional<HoldRefusal> refusal = holdRefusal(role, waitedNanos, nowNanos);
        if (refusal.isPresent()) {
            return refuseHold(role, refusal.get());
        }
        if (!isHeld() || !hold.isFor(role.demand())) {
            leave();
            long otherBytes = (long) request.target().rawBelow("").length() + bufferedBytes;
            hold = Hold.tryTake(loop, role, this, request.headers(), otherBytes);
            if (hold == null) {
                return refuseHold(role, HoldRefusal.NO_ROOM);
            }
            slot = Slot.HOLD;
            client.beginHold();
        }
        return Optional.empty();
    }

    private Optional<HoldRefusal> holdRefusal(ServedRole role, long waitedNanos, long nowNanos) {
        if (!shared.majority && !role.expectsInstance()) {
            return Optional.of(HoldRefusal.NO_MAJORITY);
        }
        long limitNanos = role.holdNanos(shared.settings.hold().timeoutNanos(), nowNanos);
        return waitedNanos < limitNanos ? Optional.empty() : Optional.of(HoldRefusal.TIMEOUT);
    }

    private Optional<Page> refuseHold(ServedRole role, HoldRefusal reason) {
        shared.holdLimiter.refused(role.demand(), reason);
        return Optional.of(shared.pages.notHeld(role, reason));
    }

    /** It is the turn of this held request. A failure closes its connection, and does not keep the others in their line. */
    void release() {
        try {
            if (isHeld()) {
                onRelease.run();
            }
        } catch (RuntimeException e) {
            client.abort(e);
        }
    }

    boolean isHeld() {
        return slot == Slot.HOLD;
    }

    /** As of the last review. A request that waits for one certain instance must not block its line. */
    boolean reachesReadyInstance() {
        return reachesReadyInstance;
    }

    boolean mayStayHeld(ServedRole role, long waitedNanos, long nowNanos) {
        reachesReadyInstance = !role.ready().isEmpty();
        return !loop.stoppingQuickly() && hold.isFor(role.demand()) && holdRefusal(role, waitedNanos, nowNanos).isEmpty();
    }

    /** Counts more bytes of the body. Returns the refusal if a held request has no capacity for them. */
    Optional<Page> grow(ServedRole role, int moreBytes) {
        return isHeld() && !hold.tryGrow(moreBytes) ? refuseHold(role, HoldRefusal.NO_ROOM) : Optional.empty();
    }

    /** Frees the slot, if there is one. */
    void leave() {
        if (slot == Slot.PERMIT) {
            shared.waitingRequests.release();
        } else if (slot == Slot.HOLD) {
            hold.leave();
            client.endHold();
        }
        slot = Slot.NONE;
    }

    /** An instance has begun its answer, so the next held request may follow. */
    void answered() {
        if (hold != null) {
            hold.answered();
            hold = null;
        }
    }
}
