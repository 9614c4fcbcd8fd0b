package io.lazuli.host.code;

/** Passes the events of a run on. A subclass overrides those that it watches or changes. */
abstract class ForwardingCodeEvents implements CodeEvents {

    private final CodeEvents next;

    ForwardingCodeEvents(CodeEvents next) {
        this.next = next;
    }

    @Override
    public void ready() {
        next.ready();
    }

    @Override
    public void problem(String error) {
        next.problem(error);
    }

    @Override
    public void blocked(String keys) {
        next.blocked(keys);
    }

    @Override
    public void hung() {
        next.hung();
    }

    @Override
    public void ended(String error, boolean givenUp, int exitCode) {
        next.ended(error, givenUp, exitCode);
    }
}
