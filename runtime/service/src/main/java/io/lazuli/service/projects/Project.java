package io.lazuli.service.projects;

/**
 * A team's share of the cloud.
 *
 * @param account the storage account that its roles get
 * @param sandbox whether its code runs in a sandbox
 */
public record Project(String name, String account, boolean sandbox) {}
