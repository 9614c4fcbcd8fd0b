package io.lazuli.service.projects;

/**
 * A team's share of the cloud.
 *
 * @param account the storage account that its roles get
 * @param sandbox whether its code runs in a sandbox
 * @param createdAtMillis tells it from an earlier project of its name; 0 for the default project
 * @param closing whether somebody is removing it, so that it must get nothing new
 */
public record Project(String name, String account, boolean sandbox, long createdAtMillis, boolean closing) {

    public Project(String name, String account, boolean sandbox) {
        this(name, account, sandbox, 0);
    }

    public Project(String name, String account, boolean sandbox, long createdAtMillis) {
        this(name, account, sandbox, createdAtMillis, false);
    }
}
