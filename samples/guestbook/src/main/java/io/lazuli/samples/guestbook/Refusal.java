package io.lazuli.samples.guestbook;

/** A request that is not served: its HTTP status, and a sentence for the visitor. */
final class Refusal extends RuntimeException {

    private final int status;

    Refusal(int status, String sentence) {
        super(sentence);
        this.status = status;
    }

    int status() {
        return status;
    }
}
