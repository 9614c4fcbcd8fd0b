package io.lazuli.samples.teamsite.documents;

import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.models.BlobHttpHeaders;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.BlockListType;
import com.azure.storage.blob.options.BlockBlobCommitBlockListOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.specialized.BlockBlobClient;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.sites.Site;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.springframework.stereotype.Service;

/** Streams a file into the library, block by block. It shows there only when it is whole. */
@Service
final class Uploader {

    /** The gateway passes on no more by default. */
    static final long MAX_BYTES = 1L << 30;

    private static final int BLOCK_BYTES = 2 << 20;
    private static final int MAX_AT_ONCE = 16;
    private static final int BLOCK_ID_BYTES = 16;

    private final Semaphore places = new Semaphore(MAX_AT_ONCE);
    private final SecureRandom random = new SecureRandom();
    private final Writes writes;
    private final Documents documents;
    private final Catalog catalog;

    Uploader(Writes writes, Documents documents, Catalog catalog) {
        this.writes = writes;
        this.documents = documents;
        this.catalog = catalog;
    }

    /**
     * A file of a name that exists becomes the next version of that document, unless it has the same bytes.
     *
     * @param renewed the document on whose page it is uploaded. No other file is then replaced
     */
    Document put(Request request, String wantedPath, Optional<Document> renewed, Instant modified, long length, InputStream body)
            throws IOException {
        Site site = request.site();
        String path = documents.alike(site, wantedPath).map(Document::path).orElse(wantedPath);
        writes.requireRoom(site, path);
        if (!places.tryAcquire()) {
            throw Refusal.busy("This server takes " + MAX_AT_ONCE + " uploads at a time.");
        }
        try {
            write(request, path, renewed, modified, length, body);
        } catch (BlobStorageException e) {
            throw Library.explained(e, path);
        } finally {
            places.release();
        }
        return documents.lastAt(site, path).orElseThrow(() -> Refusal.conflict("The file has arrived, and was moved at once."));
    }

    private void write(Request request, String path, Optional<Document> renewed, Instant modified, long length, InputStream body)
            throws IOException {
        Library library = writes.open(request.site());
        BlockBlobClient blob = library.blob(path).getBlockBlobClient();
        MessageDigest digest = md5();
        List<String> blocks = new ArrayList<>();
        boolean small = length <= BLOCK_BYTES;
        byte[] whole = small ? read(body, length, digest) : new byte[0];
        int idBytes = small ? 0 : blockIdBytes(blob);
        for (long left = length - whole.length; left > 0; left -= BLOCK_BYTES) {
            byte[] id = new byte[idBytes];
            random.nextBytes(id);
            blocks.add(Base64.getEncoder().encodeToString(id));
            blob.stageBlock(blocks.getLast(), BinaryData.fromBytes(read(body, Math.min(left, BLOCK_BYTES), digest)));
        }
        byte[] md5 = digest.digest();
        BlobHttpHeaders headers = new BlobHttpHeaders().setContentType(FileKind.contentType(path)).setContentMd5(md5);
        writes.once(request.site(), path, request.intent(path, Intent.Deed.UPLOAD, 0, "", false), (atPath, signed) -> {
            Optional<Blob> found = renewed.map(document -> catalog.blobOf(request.site(), document)).or(() -> atPath);
            if (found.filter(same -> same.isWhole() && same.size() == length && same.md5().equals(HexFormat.of().formatHex(md5)))
                    .isPresent()) {
                return;
            }
            Map<String, String> metadata = signed.apply(Blob.forNewContent(found.map(Blob::metadata).orElse(Map.of()), modified));
            if (small) {
                blob.uploadWithResponse(new BlockBlobSimpleUploadOptions(BinaryData.fromBytes(whole)).setHeaders(headers)
                        .setMetadata(metadata).setRequestConditions(Library.unchanged(found)), null, Context.NONE);
            } else {
                blob.commitBlockListWithResponse(new BlockBlobCommitBlockListOptions(blocks).setHeaders(headers)
                        .setMetadata(metadata).setRequestConditions(Library.unchanged(found)), null, Context.NONE);
            }
        });
    }

    private static byte[] read(InputStream body, long length, MessageDigest digest) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(length)];
        if (body.readNBytes(bytes, 0, bytes.length) < length) {
            throw Refusal.invalid("The upload has ended before the file's end.");
        }
        digest.update(bytes);
        return bytes;
    }

    /** Ids must be as long as those of the blocks that another program has left unfinished. */
    private static int blockIdBytes(BlockBlobClient blob) {
        try {
            return blob.listBlocks(BlockListType.UNCOMMITTED).getUncommittedBlocks().stream().findFirst()
                    .map(block -> Base64.getDecoder().decode(block.getName()).length).orElse(BLOCK_ID_BYTES);
        } catch (BlobStorageException e) {
            if (e.getStatusCode() != 404) {
                throw e;
            }
            return BLOCK_ID_BYTES;
        }
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
