package io.lazuli.packing.compose;

import java.util.List;

/** A compose file cannot be deployed. The message has one line for each cause, with its place and a remedy. */
public final class ComposeException extends Exception {

    ComposeException(List<String> causes) {
        super(String.join("\n", causes));
    }
}
