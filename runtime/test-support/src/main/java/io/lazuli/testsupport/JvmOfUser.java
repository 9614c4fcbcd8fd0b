package io.lazuli.testsupport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs a part of a test in a JVM of another user, which has its own {@code /etc/subuid}. @param ranges such as 100000:65536 */
public record JvmOfUser(int uid, List<String> ranges) {

    /** The class path may lie in root's home, so it is mounted where the user can read it. */
    private static final String SCRIPT = """
            user=$1 java=$2 class=$3 method=$4; shift 4
            chmod 777 .; mount --bind subids /etc/subuid; mount --bind subids /etc/subgid; mkdir -p jars; n=0
            for entry; do
              n=$((n + 1)); path=$path:$PWD/jars/$n
              if [ -d "$entry" ]; then mkdir -p jars/$n; mount --bind "$entry" jars/$n
              elif [ -f "$entry" ]; then : > jars/$n; mount --bind "$entry" jars/$n; fi
            done
            exec setpriv --reuid $user --regid $user --clear-groups "$java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \\
              -XX:-UsePerfData -cp "${path#:}" io.lazuli.testsupport.JvmOfUser "$class" "$method"
            """;

    /** @param method a static one, which takes the directory */
    public void run(Path directory, Class<?> test, String method) throws IOException, InterruptedException {
        Files.write(directory.resolve("subids"), ranges.stream().map(range -> uid + ":" + range).toList());
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("unshare", "--mount", "sh", "-ec", SCRIPT, "node", Integer.toString(uid),
                System.getProperty("java.home") + "/bin/java", test.getName(), method);
        builder.command().addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        Process node = builder.directory(directory.toFile()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertEquals(0, node.waitFor(), Files.readString(output));
        } finally {
            node.destroyForcibly();
        }
    }

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Method method = Class.forName(arguments[0]).getDeclaredMethod(arguments[1], Path.class);
        method.setAccessible(true);
        method.invoke(null, Path.of("").toAbsolutePath());
    }
}
