package io.lazuli.cli.admin;

/** A token that is replaced before it ends. Any thread; both methods may block. They throw if the sign-in has ended. */
public interface RenewedToken {

    /** For a request that is sent now. */
    String text();

    /** The cloud has refused this text. Returns whether there is another one now. */
    boolean renew(String refused);
}
