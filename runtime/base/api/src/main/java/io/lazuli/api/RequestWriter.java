package io.lazuli.api;

import java.lang.reflect.RecordComponent;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Makes path, query and body from the record of a request: the reverse of {@link RequestReader}. Pure. */
final class RequestWriter {

    private RequestWriter() {}

    static String uri(String template, Record request) {
        String path = template;
        for (RecordComponent component : request.getClass().getRecordComponents()) {
            String place = "{" + component.getName() + "}";
            if (component.isAnnotationPresent(InPath.class) && path.contains(place)) {
                path = path.replace(place, escape(Objects.requireNonNull(value(component, request), place)));
            }
        }
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        addQuery(query, request);
        return path + query;
    }

    private static void addQuery(StringJoiner query, Record request) {
        for (RecordComponent component : request.getClass().getRecordComponents()) {
            Object value = component.isAnnotationPresent(InQuery.class) ? value(component, request) : null;
            if (value instanceof Record group) {
                addQuery(query, group);
            } else if (value != null) {
                List<?> values = value instanceof List<?> repeated ? repeated : List.of(value);
                values.forEach(one -> query.add(RequestReader.queryName(component) + "=" + escape(one)));
            }
        }
    }

    static Optional<byte[]> body(Record request) {
        return Stream.of(request.getClass().getRecordComponents()).filter(part -> part.isAnnotationPresent(InBody.class))
                .findFirst().map(part -> value(part, request))
                .map(body -> body instanceof byte[] bytes ? bytes : ApiJson.write(body));
    }

    private static String escape(Object value) {
        String text = value instanceof Enum<?> constant ? ApiJson.word(constant) : value.toString();
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static Object value(RecordComponent component, Record request) {
        try {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(request);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }
}
