package io.lazuli.api.backup;

/** What an {@link Item} is. A restore goes through the kinds in this order. The names are part of the backup format. */
public enum ItemKind {
    ACCOUNT, QUEUE, TABLE, CONTAINER, DEPLOYMENT, BILLING;

    /** Whether items of this kind are an account or lie in one. */
    public boolean hasAccount() {
        return this != DEPLOYMENT && this != BILLING;
    }
}
