package io.lazuli.kernel.files;

import java.io.IOException;
import java.io.UncheckedIOException;

/** For a caller that cannot declare an {@link IOException}. That becomes the cause of an {@link UncheckedIOException}. */
public final class UncheckedIo {

    /** Input or output with a result. */
    public interface Call<T> {
        T get() throws IOException;
    }

    /** Input or output without a result. */
    public interface Action {
        void run() throws IOException;
    }

    private UncheckedIo() {}

    public static <T> T get(Call<T> call) {
        try {
            return call.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void run(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
