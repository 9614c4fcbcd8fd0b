package io.lazuli.samples.guestbook;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.samples.guestbook.StorageAccount.Response;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.json.JSONObject;

/**
 * {@link Storage} over the REST protocol of Azure Storage. The first write creates the table or container, so an instance
 * starts without a request.
 *
 * @param name of both the table and the container
 */
record RestStorage(StorageAccount account, String name) implements Storage {

    private static final String ANY_TYPE = "application/octet-stream";
    private static final byte[] NO_BODY = {};

    @Override
    public boolean insertRow(String partition, String key, JSONObject row) throws IOException {
        return created(writeRow("POST", "/" + name, partition, key, row));
    }

    @Override
    public void putRow(String partition, String key, JSONObject row) throws IOException {
        writeRow("PUT", rowPath(partition, key), partition, key, row).expectSuccess();
    }

    private Response writeRow(String method, String path, String partition, String key, JSONObject row) throws IOException {
        String json = new JSONObject(row.toMap()).put("PartitionKey", partition).put("RowKey", key).toString();
        Response response = account.table(method, path, json);
        if (response.status() != HTTP_NOT_FOUND) {
            return response;
        }
        created(account.table("POST", "/Tables", new JSONObject().put("TableName", name).toString()));
        return account.table(method, path, json);
    }

    @Override
    public Optional<JSONObject> row(String partition, String key) throws IOException {
        Response response = account.table("GET", rowPath(partition, key), "");
        return response.status() == HTTP_NOT_FOUND ? Optional.empty() : Optional.of(new JSONObject(response.text()));
    }

    @Override
    public List<JSONObject> rowsAfter(String partition, String key, int count) throws IOException {
        String query = "/" + name + "()?$filter=PartitionKey%20eq%20" + literal(partition) + "%20and%20RowKey%20gt%20"
                + literal(key);
        List<JSONObject> rows = new ArrayList<>();
        String continuation = "";
        // The service may answer with fewer rows than it has. Then it says where to go on.
        do {
            Response response = account.table("GET", query + "&$top=" + (count - rows.size()) + continuation, "");
            if (response.status() == HTTP_NOT_FOUND) {
                break;
            }
            new JSONObject(response.text()).getJSONArray("value").forEach(row -> rows.add((JSONObject) row));
            continuation = continuation(response, "NextPartitionKey") + continuation(response, "NextRowKey");
        } while (rows.size() < count && !continuation.isEmpty());
        return rows;
    }

    @Override
    public void putBlob(String blob, String contentType, byte[] content) throws IOException {
        String path = "/" + name + "/" + blob;
        Response response = account.blob("PUT", path, contentType, content);
        if (response.status() == HTTP_NOT_FOUND) {
            created(account.blob("PUT", "/" + name + "?restype=container", ANY_TYPE, NO_BODY));
            response = account.blob("PUT", path, contentType, content);
        }
        response.expectSuccess();
    }

    @Override
    public Optional<Blob> openBlob(String blob) throws IOException {
        Response response = account.blob("GET", "/" + name + "/" + blob, ANY_TYPE, NO_BODY);
        if (response.status() == HTTP_NOT_FOUND) {
            return Optional.empty();
        }
        return Optional.of(new Blob(response.http().getContentType(), response.http().getContentLengthLong(), response.body()));
    }

    /** @return false if it was there already */
    private static boolean created(Response response) throws IOException {
        if (response.status() == HTTP_CONFLICT) {
            return false;
        }
        response.expectSuccess();
        return true;
    }

    private static String continuation(Response response, String parameter) {
        String token = response.http().getHeaderField("x-ms-continuation-" + parameter);
        return token == null ? "" : "&" + parameter + "=" + encode(token);
    }

    private String rowPath(String partition, String key) {
        return "/" + name + "(PartitionKey=" + literal(partition) + ",RowKey=" + literal(key) + ")";
    }

    private static String literal(String text) {
        return "'" + encode(text.replace("'", "''")) + "'";
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
