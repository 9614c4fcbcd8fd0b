/**
 * The cloud's side of sync, by the blob protocol. {@link io.lazuli.sync.remote.HttpRemote} serves the engine. Links and former
 * versions are for the command line.
 *
 * <ul>
 * <li>A file of up to 1 MiB is one request. A larger one is cut by its content, and each block's id is its hash.
 *     So the blob's own list of blocks tells what has to travel, and no index is kept anywhere.
 * <li>Blocks have 256 KiB on average. For one change in 1 GiB, the lists then cost about as much as the blocks around it.
 * <li>A large blob has no Content-MD5. That would be another pass over the file, which cannot be spread over cores.
 * <li>Ids are believed only under a seal (see {@code Head}), and each block that is used is hashed. Else the file travels whole.
 * <li>An upload goes on from the uncommitted blocks. A download goes on from the blocks that its target has, or from a note
 *     behind the target's last byte.
 * <li>A write that meets another ETag looks whether the blob is its own result, because an answer may have been lost.
 * </ul>
 */
package io.lazuli.sync.remote;
