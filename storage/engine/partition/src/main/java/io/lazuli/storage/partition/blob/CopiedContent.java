package io.lazuli.storage.partition.blob;

import io.lazuli.kernel.wire.WireMessage;
import java.util.List;

/**
 * The whole content of a copy, known when the copy begins.
 *
 * @param inline the bytes of a content that lives with the rows; otherwise null
 * @param blocks name the source's runs; empty if the content is inline
 */
public record CopiedContent(NewContent.Inline inline, List<BlockRef> blocks) implements WireMessage {}
