package io.lazuli.identity.outside;

import io.lazuli.identity.directory.IdentityNames;

/** An outside provider was not reached, or has answered something wrong. The message is one line for people. */
public final class ProviderException extends RuntimeException {

    private static final long serialVersionUID = 1;

    ProviderException(String message) {
        super(IdentityNames.cleaned(message), null, false, false);
    }
}
