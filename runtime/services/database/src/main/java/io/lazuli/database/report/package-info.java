/**
 * Saved queries, pages of them, and schedules that write them into containers.
 *
 * <ul>
 * <li>All of one database is one document, its {@code ReportCatalog}. So the right to a schedule's container is checked in the
 *     same write that changes its SQL.
 * <li>A report catalog goes by the name and the project of its database, because a restore or a recovery changes the id.
 * <li>The leader of the store looks for due schedules, which is a hint. A claim in the report catalog decides who runs one, and
 *     the ETags of the blobs fence a node that wakes up late.
 * <li>A schedule remembers the project of its account, and compares it before each write. The hook for an account that leaves
 *     stops it for good, so it does not write into the next account of that name.
 * <li>Each look reads the report catalogs of all databases. The document of a deleted database stays, without content.
 * </ul>
 */
package io.lazuli.database.report;
