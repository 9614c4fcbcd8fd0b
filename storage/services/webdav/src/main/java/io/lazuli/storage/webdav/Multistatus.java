package io.lazuli.storage.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.storage.protocol.http.Reply;
import java.util.Map;
import java.util.TreeMap;

/** The parts of an answer with the status 207. */
final class Multistatus {

    static final String TYPE = "application/xml; charset=utf-8";
    static final String PROLOGUE = "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n";
    static final String BEGIN = PROLOGUE + "<D:multistatus xmlns:D=\"DAV:\">";
    static final String END = "</D:multistatus>";

    private Multistatus() {}

    static Reply of(String responses) {
        return Reply.of(207, TYPE, (BEGIN + responses + END).getBytes(UTF_8));
    }

    /** @param properties the written elements by their status */
    static String response(String href, Map<Integer, String> properties) {
        StringBuilder out = new StringBuilder("<D:response>").append(href(href));
        new TreeMap<>(properties).forEach((status, elements) ->
                out.append("<D:propstat><D:prop>").append(elements).append("</D:prop>").append(status(status))
                        .append("</D:propstat>"));
        return out.append("</D:response>").toString();
    }

    static String failure(String href, DavException cause) {
        return "<D:response>" + href(href) + status(cause.status())
                + Xml.element(Xml.dav("responsedescription"), cause.getMessage()) + "</D:response>";
    }

    static String href(String escapedPath) {
        return "<D:href>" + escapedPath + "</D:href>";
    }

    private static String status(int status) {
        String reason = switch (status) {
            case 200 -> "OK";
            case 403 -> "Forbidden";
            case 404 -> "Not Found";
            case 409 -> "Conflict";
            case 412 -> "Precondition Failed";
            case 423 -> "Locked";
            case 424 -> "Failed Dependency";
            case 503 -> "Service Unavailable";
            case 507 -> "Insufficient Storage";
            default -> "Failed";
        };
        return "<D:status>HTTP/1.1 " + status + " " + reason + "</D:status>";
    }
}
