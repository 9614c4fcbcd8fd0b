/**
 * Runs statements that only read, for the console and for reports. {@link io.lazuli.database.query.Queries} is the entry. The
 * node that takes a request connects to a server itself, so no row passes through an actor.
 *
 * <h2>Decisions</h2>
 *
 * <ul>
 *   <li><b>Nothing that a session can set is relied on.</b> It can lift its time-outs, and on PostgreSQL 15 also its read-only
 *       mode. So the login has no right to write, each query has a connection of its own, and its transaction is never committed.
 *   <li><b>The login reads by {@code pg_read_all_data}.</b> Grants would get into dumps, and the owner's role could write. That
 *       role also opens the verifiers of passwords. A verifier is no password, and the passwords are too long to be guessed.
 *   <li><b>It speaks PostgreSQL's protocol itself.</b> The JDBC driver splits a text at semicolons and reads {@code ?}. It keeps
 *       all notices, and reads an error of any size. Its limit on bytes loses the rows of the whole fetch.
 *   <li><b>The node counts rows, bytes and time,</b> and has the superuser terminate a query that goes on. If the node dies, the
 *       server's agent does so later.
 *   <li><b>The replay goes first.</b> The agent of a standby ends queries that hold it up. They begin again on the primary,
 *       because the other standby has the same conflict. A change of the route ends them before the fence does.
 * </ul>
 */
package io.lazuli.database.query;
