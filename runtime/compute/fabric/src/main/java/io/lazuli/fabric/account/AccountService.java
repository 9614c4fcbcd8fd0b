package io.lazuli.fabric.account;

import io.lazuli.api.Attempt;
import io.lazuli.fabric.account.AccountReply.Changed;
import io.lazuli.fabric.account.AccountReply.Listed;
import java.util.concurrent.CompletionStage;

/**
 * The accounts that are created at run time. Stages fail with {@link io.lazuli.fabric.api.FabricException}. A change is durable
 * when it is answered, and known to every edge node except those that the answer names.
 */
public interface AccountService {

    /** Accounts in the order of their names, from {@code fromName} (empty: the first) on. */
    CompletionStage<Listed> list(String fromName, int maxAccounts);

    /** Its keys are as they are stored, as in all other answers but that of {@link #keys}. */
    CompletionStage<Account> get(String name);

    /** With its keys {@linkplain #open opened}. */
    default CompletionStage<Account> keys(String name) {
        return get(name).thenCompose(this::open);
    }

    /** Opens its keys. One that {@link AccountKey#isSealed} all the same was lost with its master key. */
    CompletionStage<Account> open(Account stored);

    /** The same accounts for one project: it makes them there, and reads and changes no others. Only lists have all. */
    AccountService in(String project);

    /** Gives the account to another project. {@link AccountOwners#move} has the rules. */
    CompletionStage<Changed> move(String name, String project);

    /** Seals a key that is stored in clear, unless it was rolled meanwhile. */
    CompletionStage<Changed> sealKey(String name, int number, AccountKey stored);

    /** Makes an account with two new keys. */
    CompletionStage<Changed> create(String name);

    /** It also succeeds if another attempt of this request has made the account. */
    CompletionStage<Changed> create(String name, Attempt attempt);

    /** Makes an account with these keys. They may be off from format level 15 on. */
    CompletionStage<Changed> create(String name, AccountKey key1, AccountKey key2, boolean keysOff);

    /** As {@link #rollKey}, with this key. */
    CompletionStage<Changed> setKey(String name, int number, AccountKey key);

    /** Gives the account a new key in the place of key 1 or 2, which is good for nothing any more. */
    CompletionStage<Changed> rollKey(String name, int number);

    /** Switches the account's keys off or on. {@link AccountOwners#switchKeys} checks the format level. */
    CompletionStage<Changed> switchKeys(String name, boolean off);

    /** Makes the account's keys void, then deletes its data; until they are gone the account is DELETING. */
    CompletionStage<Changed> delete(String name);
}
