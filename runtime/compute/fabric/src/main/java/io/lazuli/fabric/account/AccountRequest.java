package io.lazuli.fabric.account;

import io.lazuli.api.Resource;
import io.lazuli.kernel.wire.WireMessage;
import java.util.Optional;

/** How accounts can be changed. Repeating any of them, with the same keys, is harmless: an unanswered one may be sent again. */
public sealed interface AccountRequest extends WireMessage {

    String name();

    /** The project in which the request was admitted. It does not find an account of another one. */
    default Optional<String> admittedIn() {
        return Optional.empty();
    }

    record Create(String name, AccountKey key1, AccountKey key2, String project, boolean keysOff) implements AccountRequest {

        /** Older nodes send no project. */
        public Create {
            project = project == null ? Resource.DEFAULT_PROJECT : project;
        }

        public Create(String name, AccountKey key1, AccountKey key2) {
            this(name, key1, key2, Resource.DEFAULT_PROJECT, false);
        }
    }

    /**
     * @param number of the key to replace, 1 or 2
     * @param expected nothing is changed unless the account has this key in that place
     */
    record RollKey(String name, int number, AccountKey key, Optional<String> admittedIn, Optional<AccountKey> expected)
            implements AccountRequest {

        public RollKey(String name, int number, AccountKey key) {
            this(name, number, key, Optional.empty(), Optional.empty());
        }
    }

    record Delete(String name, Optional<String> admittedIn) implements AccountRequest {

        public Delete(String name) {
            this(name, Optional.empty());
        }
    }

    /** From format level 15 on. */
    record SwitchKeys(String name, boolean off, Optional<String> admittedIn) implements AccountRequest {}

    /** From format level 11 on. */
    record Move(String name, String project, Optional<String> admittedIn) implements AccountRequest {}
}
