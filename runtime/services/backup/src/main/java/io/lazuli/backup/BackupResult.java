package io.lazuli.backup;

/**
 * @param readBytes entries and contents that came from the cloud
 * @param writtenBytes what this run added to the destination
 * @param reusedBytes what the destination had already
 */
public record BackupResult(Generation generation, long readBytes, long writtenBytes, long reusedBytes) {}
