package io.lazuli.host.ids;

import io.lazuli.kernel.ids.UserNamespace;
import java.io.IOException;
import java.util.Optional;

/** Spaces other than that of the JVM. */
public final class TestIdSpaces {

    private TestIdSpaces() {}

    public static IdSpace withOwnId() throws IOException {
        return new IdSpace(Optional.of(UserNamespace.withOwnId()), "the test has no subordinate ids");
    }
}
