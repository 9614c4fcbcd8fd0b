/**
 * Runs one copy of a database on the machine's PostgreSQL. {@link io.lazuli.database.engine.Engines} is the entry.
 *
 * <h2>Decisions</h2>
 *
 * <ul>
 *   <li><b>The end of a log is read from its files.</b> A standby's received position may lie within a record, and its replayed
 *       one may lag. A fence answers when the startup process sleeps and no whole record follows the replayed position.
 *   <li><b>A timeline counts from its first record.</b> A standby gets a history file before that record, and receives the
 *       switch point's segment again. That partial segment would hide the whole one after a restart. So each start removes the
 *       history files beyond the last record, and a fence restarts a server that has any.
 *   <li><b>Commits wait from the start.</b> A standby starts with a synchronous name that nobody has. So a promotion needs no
 *       checkpoint to put waiting into force. Only a single copy that gets its first standby does.
 *   <li><b>The configuration lies outside the data.</b> Neither {@code pg_basebackup} nor {@code pg_rewind} brings another
 *       server's. Each start writes it anew, so it needs no sync.
 *   <li><b>A rewind begins with a crash recovery of its own.</b> {@code pg_rewind} can underrate the log of a stopped standby.
 *       The recovery writes a record that no primary has written, so the data count as unfinished before it begins.
 *   <li><b>Servers end with their node</b> where {@code setpriv} can arrange that. Safety does not rest on it, and each start
 *       first ends what is left.
 *   <li><b>The node writes the server's log.</b> PostgreSQL's collector bounds no total size. The log also tells the state of
 *       a server that takes no connections.
 *   <li><b>{@code max_connections} only grows.</b> A standby needs at least its primary's value. A lower setting reserves the
 *       difference for the superuser.
 *   <li><b>Work in the users' database is done by the probe.</b> Their locks can delay it, and must not delay a configuration,
 *       for which standbys and clients wait.
 * </ul>
 */
package io.lazuli.database.engine;
