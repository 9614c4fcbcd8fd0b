/**
 * Feeds the queue roles that have the key {@code blobs}. The fabric's {@code DESIGN.md} has the decisions.
 *
 * <pre>
 * Controller ── Wanted ──▶ FeedSupervisor ─┬─ FeedReader, one for each role: ContainerSteps ▶ FeedQueue ▶ FeedRows
 *                                      └─ FeedSweep, when a role has come or gone
 * </pre>
 */
package io.lazuli.fabric.service.blobs;
