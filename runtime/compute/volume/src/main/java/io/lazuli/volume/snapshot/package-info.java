/**
 * Takes, reads and restores the snapshots of a directory.
 *
 * <h2>Format</h2>
 *
 * A snapshot is a tree of chunks in immutable packs of up to 4 MiB. A {@code Chunk} is referred to by its pack's number, its
 * offset, its length and its 128-bit XXH3. So the root's reference checks all below it. The hash finds accidents, not forgeries.
 * <ul>
 * <li>Data packs hold blocks of 4 KiB. Blocks of zeros are holes, and are not stored.
 * <li>Tree packs hold block maps ({@code BlockMaps}) and listings ({@code ListingWriter}, {@code StoredEntry}). Both are trees,
 *     of which a snapshot writes only the changed paths.
 * <li>The {@code Manifest} ends the last tree pack. It has the format's version, the top, and each needed pack with its live
 *     bytes. It lists only packs of its base and packs that were put with it.
 * <li>Each entry has an {@code Owner}. The version is 1 if all are the node's user, and else 2.
 * <li>The version is 3 if any entry has {@code ExtendedAttributes}, and the root's reference then says so too. Such an entry has
 *     a flag above its mode, and ends with its access {@code Acl}, its default ACL, and its attributes of the namespace
 *     {@code user} in the order of their names. An ACL has the ids of owners. The permissions that an access ACL shares with
 *     the mode are stored only there.
 * </ul>
 * A snapshot also stores the live chunks of sparse and tiny packs again, within a budget ({@code Compaction}).
 *
 * <h2>Finding changes</h2>
 *
 * The {@code LiveTree} in memory has each inode's stamp (ctime, mtime and length) and the top of its block map. The block maps
 * stay on disk, in copies of the tree packs. A {@code Scan} examines the names that inotify reports, and the files that the
 * writers have open or mapped. It walks everything after lost events, after a stop, on request, and in each pause of a small
 * tree. Only a walk finds a write through a hard link that lies outside, or that was made and deleted between two scans.
 *
 * <p>A stamp vouches for a content only if it was noted in a pause, in a later tick than its ctime, and before the reading. A
 * store through a mapping moves the ctime only if its page is clean. So a mapped file is synced before it is read on ext4, XFS
 * and btrfs. On other file systems it is compared each time.
 *
 * <p>A change of an attribute moves the ctime. So a scan reads attributes only for a new stamp, and again while that stamp was
 * less than a second old at the reading ({@code AttributeScan}). The tree has their digest, and their bytes lie in an
 * {@code AttributeSpool} on disk. Attributes beyond a limit fail each capture in its first pause, but no scan.
 *
 * <h2>One instant</h2>
 *
 * <ol>
 * <li>Pause the writers, scan, and note the stamps.
 * <li>If much is unread, resume, read and upload it, and go back. This happens three times at most.
 * <li>Read the rest into the spool, and resume. If the pause has held, this was the instant.
 * <li>Upload the spool, write the listings and the manifest, and sync the file system.
 * </ol>
 * What its owner may not read is read in a pause, with a mode that is changed for that moment.
 *
 * <p>If the index belongs to another snapshot than the base, a {@code Binding} matches the two by path and hash. A
 * {@code Restore} compares what the index does not vouch for, and fetches the differing blocks by pack. It sets attributes,
 * owners, modes and times last, in that order. A directory has no default ACL while entries are made in it.
 */
package io.lazuli.volume.snapshot;
