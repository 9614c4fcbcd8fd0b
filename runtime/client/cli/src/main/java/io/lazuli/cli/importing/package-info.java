/**
 * Fills a database from a dump or a CSV file.
 *
 * <ul>
 * <li>No file reaches {@code psql}. {@code DumpReader} cuts a script into statements, and the JDBC driver sends them. So nothing
 * here could run a shell command, whatever a file says.
 * <li>{@code pg_restore} only turns an archive into a script. It gets no address and no password, and all formats meet the same
 * rules ({@code DumpRules}) and the same transaction.
 * <li>{@code pg_restore} ends with success if a data file of a directory is cut off, and may never end if a tar file is.
 * {@code ArchiveCheck} looks for both.
 * <li>A CSV file is read twice. The first pass sees every cell, so no type is a guess from a sample.
 * <li>Bytes that are no text are read as NUL, which PostgreSQL cannot store either. So the parsers can name their line.
 * </ul>
 */
package io.lazuli.cli.importing;
