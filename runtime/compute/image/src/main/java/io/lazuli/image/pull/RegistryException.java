package io.lazuli.image.pull;

import java.io.IOException;

/** A registry does not give what was asked, and a repetition is of no use. The message is for the person who deploys. */
final class RegistryException extends IOException {

    private static final long serialVersionUID = 1;

    RegistryException(String message) {
        super(message);
    }
}
