package io.lazuli.spec.packages;

/** The bytes of a {@link PageFile}, in its own encoding. All answers share them, so nobody may change them. */
public final class PageContent {

    private final String contentType;
    private final byte[] bytes;

    public PageContent(String contentType, byte[] bytes) {
        this.contentType = contentType;
        this.bytes = bytes;
    }

    public String contentType() {
        return contentType;
    }

    public byte[] bytes() {
        return bytes;
    }
}
