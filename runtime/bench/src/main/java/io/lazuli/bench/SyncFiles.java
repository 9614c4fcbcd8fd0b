package io.lazuli.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The files of {@link SyncBenchmark}. They are the same for every tool, and do not compress. */
final class SyncFiles {

    static final int MEBIBYTE = 1 << 20;
    private static final int FILES_PER_FOLDER = 100;
    /** The insertion neither begins nor ends at the border of a block of fixed size. */
    private static final int ODD_BYTES = 12_345;

    private SyncFiles() {}

    /** Writes files of 1 byte up to the given size, and returns their names below the folder. */
    static List<Path> writeSmall(Path folder, int count, int maxBytes, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        List<Path> names = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            Path name = Path.of("folder-" + number / FILES_PER_FOLDER, "file-" + number + ".bin");
            Files.createDirectories(folder.resolve(name).getParent());
            Files.write(folder.resolve(name), bytes(random, 1 + random.nextInt(maxBytes)));
            names.add(name);
        }
        return names;
    }

    /** @param insertedBytes so many more stand in the middle of the file */
    static void writeLarge(Path file, int mebibytes, int insertedBytes) throws IOException {
        SplittableRandom random = new SplittableRandom(mebibytes);
        try (OutputStream out = Files.newOutputStream(file)) {
            for (int number = 0; number < mebibytes; number++) {
                byte[] part = bytes(random, MEBIBYTE);
                out.write(part, 0, ODD_BYTES);
                out.write(bytes(new SplittableRandom(-1), number == mebibytes / 2 ? insertedBytes : 0));
                out.write(part, ODD_BYTES, MEBIBYTE - ODD_BYTES);
            }
        }
    }

    static byte[] bytes(SplittableRandom random, int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
