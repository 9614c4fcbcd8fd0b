package io.lazuli.systemtest.api;

import io.lazuli.fabric.api.BuildChange;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes fakes that answer by the name of the method, and writes down what they are asked. */
final class Script {

    /** What a method gives for its arguments. A method that returns a stage completes with it, or fails with what it throws. */
    interface Reply {
        Object to(Object[] arguments) throws Exception;
    }

    /** These only carry or check the caller's rights, which {@link RightsTest} looks at. */
    private static final Set<String> UNTOLD = Set.of("on", "checkPackage");

    private final List<String> calls = new CopyOnWriteArrayList<>();

    /** A value of {@code replies} is a {@link Reply} or the result itself. Methods that it does not name give null. */
    <T> T fake(Class<T> type, Map<String, Object> replies) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, given) -> {
            Object[] arguments = given == null ? new Object[0] : given;
            boolean staged = method.getReturnType() == CompletionStage.class;
            if (!UNTOLD.contains(method.getName())
                    && (staged || method.getReturnType() == void.class || method.getReturnType() == type)) {
                calls.add(method.getName() + " " + text(Arrays.asList(arguments)));
            }
            try {
                Object known = replies.get(method.getName());
                Object result = known instanceof Reply reply ? reply.to(arguments) : known;
                return staged ? CompletableFuture.completedStage(result) : method.getReturnType() == type ? proxy : result;
            } catch (Exception e) {
                if (staged) {
                    return CompletableFuture.failedStage(e);
                }
                throw e;
            }
        }));
    }

    /** The calls since the last time. */
    List<String> takeCalls() {
        List<String> taken = List.copyOf(calls);
        calls.clear();
        return taken;
    }

    /** The same in every run: sets and maps are sorted, and a file is its size. An empty change of builds is left out. */
    private static String text(Object value) {
        return switch (value) {
            case null -> "null";
            case String text -> text.length() > 100 ? text.length() + " characters" : "'" + text.replace("\n", "\\n") + "'";
            case byte[] bytes -> text(new String(bytes, StandardCharsets.UTF_8));
            case Path file -> file.toFile().length() + " bytes";
            case Optional<?> maybe -> maybe.map(Script::text).orElse("none");
            case Set<?> set -> set.stream().map(Script::text).sorted().toList().toString();
            case List<?> list -> list.stream().map(Script::text).toList().toString();
            case Map<?, ?> map -> text(map.entrySet());
            case Map.Entry<?, ?> entry -> entry.getKey() + "=" + text(entry.getValue());
            case Record record -> Stream.of(record.getClass().getRecordComponents()).map(part -> valueOf(part, record))
                    .filter(part -> !BuildChange.NONE.equals(part)).map(Script::text)
                    .collect(Collectors.joining(", ", "(", ")"));
            default -> value.toString();
        };
    }

    private static Object valueOf(RecordComponent part, Record record) {
        try {
            return part.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
