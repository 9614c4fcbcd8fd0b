package io.lazuli.gateway;

import io.lazuli.gateway.translation.Http2Translator;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/** A wire that speaks HTTP/2, while its test writes and reads HTTP/1.1. */
final class TranslatedWire extends Wire {

    private final Http2Translator translator;
    private final InputStream text = new Text();

    private TranslatedWire(Socket socket, boolean server) throws IOException {
        super(socket);
        translator = new Http2Translator(socket, server);
    }

    static Wire ofClient(Socket socket) throws IOException {
        return new TranslatedWire(socket, false);
    }

    static Wire ofInstance(Socket socket) throws IOException {
        return new TranslatedWire(socket, true);
    }

    @Override
    Wire send(byte[] bytes) throws IOException {
        translator.write(bytes);
        return this;
    }

    @Override
    InputStream input() {
        return text;
    }

    @Override
    boolean isKeptAfter(Head answer) {
        return translator.takesStreams();
    }

    @Override
    public void close() throws IOException {
        translator.finish();
        super.close();
    }

    private final class Text extends InputStream {

        private InputStream part = InputStream.nullInputStream();

        @Override
        public int read() throws IOException {
            return current().read();
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            return length == 0 ? 0 : current().read(into, offset, length);
        }

        @Override
        public int available() throws IOException {
            return part.available() > 0 || translator.hasInput() ? 1 : 0;
        }

        private InputStream current() throws IOException {
            if (part.available() == 0) {
                part = new ByteArrayInputStream(translator.read().orElse(new byte[0]));
            }
            return part;
        }
    }
}
