package io.lazuli.storage.partition.blob;

/**
 * A place in one change log, behind an entry.
 *
 * @param sequence of that entry; entries count from 1 without gaps
 * @param checksum of all entries up to it. It tells two histories apart that have the same number of entries
 */
public record LogPosition(long sequence, int checksum) {}
