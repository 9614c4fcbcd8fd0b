package io.lazuli.packing;

import io.lazuli.packing.input.ListingPool;
import java.io.IOException;

/** Limits all listings of a folder that a build has filled. A {@link Tree} counts only what has been listed. For one thread. */
final class ListingBudget implements DiskFolder.Observer {

    /** Sparse files take no disk, but time to read. A folder may have more than becomes part of its package. */
    private static final long MAX_BYTES = 20L << 30;

    static final class ExceededException extends IOException {
        private static final long serialVersionUID = 1;

        ExceededException() {
            super("a build can leave " + PackingLimits.MAX_ITEMS + " files, folders and links, with " + (MAX_BYTES >> 30)
                    + " GiB of content and " + (PackingLimits.MAX_ALL_PATHS_CHARS >> 20)
                    + " MiB of paths; let it remove what is not needed");
        }
    }

    private int items;
    private long chars;
    private long bytes;

    @Override
    public void listed(String path, Item item) throws ExceededException {
        int itemChars = path.length() + (item instanceof Item.Link link ? link.target().length() : 0);
        ListingPool.chargeItem(itemChars);
        chars += itemChars;
        bytes += item instanceof Item.File file ? Math.min(file.bytes(), MAX_BYTES + 1) : 0;
        if (++items > PackingLimits.MAX_ITEMS || chars > PackingLimits.MAX_ALL_PATHS_CHARS || bytes > MAX_BYTES) {
            throw new ExceededException();
        }
    }
}
