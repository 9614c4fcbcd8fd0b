package io.lazuli.meter.project;

/** Tells who pays for what. Both methods block. */
public interface PayerSource {

    /** Of a cloud without projects. */
    PayerSource NONE = () -> Payers.NONE;

    /** As they are noted. That needs only the store's group 0. */
    Payers noted();

    /** After the changes of ownership that were missed are noted too. */
    default Payers current() {
        return noted();
    }
}
