package io.lazuli.storage.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.Attempt;
import io.lazuli.api.Resource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The cloud's storage accounts. Names are validated by the caller. Stages fail with
 * {@link ApiException} or {@link io.lazuli.fabric.api.FabricException}. A change is durable when it is answered.
 */
public interface AccountOperations {

    /** The same accounts for one project: it makes them there, and reads and changes no others. Only lists have all. */
    AccountOperations in(String project);

    /** The name of the account that a project's roles get. */
    CompletionStage<String> ownAccount(String project);

    /** Accounts in the order of their names, from {@code marker} (empty: the first) on. */
    CompletionStage<AccountPage> list(String marker, int maxResults);

    /** Makes an account with two new keys; its name must be free. */
    CompletionStage<AccountChange> create(String account);

    /** As {@link #create(String)}. The cloud's accounts also succeed if another attempt of this request has made it. */
    default CompletionStage<AccountChange> create(String account, Optional<Attempt> attempt) {
        return create(account);
    }

    CompletionStage<Keys> keys(String account);

    /** Replaces key 1 or 2, which is good for nothing any more. */
    CompletionStage<AccountChange> rollKey(String account, int number);

    /** While they are off, nothing that the keys sign is accepted. */
    CompletionStage<AccountChange> switchKeys(String account, boolean off);

    /**
     * Refused while a container of it holds an immutable blob. Otherwise makes the account's keys void, then deletes all that storage keeps of it;
     * until that is done its name is not free. If something is immutable by then nothing is deleted, and the account is active again.
     */
    CompletionStage<AccountChange> delete(String account);

    /** @param nextMarker where the next page starts */
    record AccountPage(List<AccountInfo> accounts, Optional<String> nextMarker) {
        public AccountPage {
            accounts = List.copyOf(accounts);
        }
    }

    /**
     * @param createdAtMillis 0 if it is in the nodes' configuration
     * @param state {@code active}, {@code deleting} or {@code configured}: the last is in the nodes' configuration and changed only there
     */
    record AccountInfo(String name, long createdAtMillis, String state, String project, boolean keysOff) {

        public AccountInfo(String name, long createdAtMillis, String state) {
            this(name, createdAtMillis, state, Resource.DEFAULT_PROJECT, false);
        }
    }

    /** @param key1 Base64, so also {@code key2}, which a configured account may lack */
    record Keys(String account, String key1, Optional<String> key2, boolean off) {

        public Keys(String account, String key1, Optional<String> key2) {
            this(account, key1, key2, false);
        }

        /** Without the keys. */
        @Override
        public String toString() {
            return "Keys[" + account + "]";
        }
    }

    /** @param unconfirmedNodes edge nodes that could not be reached and may go by what was before for up to the lease */
    record AccountChange(AccountInfo account, Set<String> unconfirmedNodes) {
        public AccountChange {
            unconfirmedNodes = Set.copyOf(unconfirmedNodes);
        }
    }
}
