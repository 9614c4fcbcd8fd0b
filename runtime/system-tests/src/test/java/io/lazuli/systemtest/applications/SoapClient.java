package io.lazuli.systemtest.applications;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.tools.ToolProvider;

/** A client of the sample {@code soap}. {@code wsimport} generates it from the WSDL that the running sample serves. */
public final class SoapClient implements AutoCloseable {

    /** The sample in the distribution. */
    public static final Path SAMPLE = ShopWar.DISTRIBUTION.resolve("samples/soap.war");

    private final URLClassLoader loader;
    private final Object port;
    private final Method toFahrenheit;

    /** The client calls the address that the WSDL names. */
    public SoapClient(URI wsdl, Path scratch) throws Exception {
        Path work = Files.createTempDirectory(scratch, "client");
        List<Path> jars = new ArrayList<>(ShopWar.filesIn(ShopWar.LIBRARIES.resolve("wsimport")));
        try (ZipFile war = new ZipFile(SAMPLE.toFile())) {
            for (ZipEntry entry : war.stream().filter(one -> one.getName().endsWith(".jar")).toList()) {
                jars.add(Files.write(work.resolve(jars.size() + ".jar"), war.getInputStream(entry).readAllBytes()));
            }
        }
        List<URL> urls = new ArrayList<>();
        for (Path entry : Stream.concat(jars.stream(), Stream.of(work)).toList()) {
            urls.add(entry.toUri().toURL());
        }
        loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            generate(wsdl, work, ShopWar.classPath(jars.stream()));
            Object service = loader.loadClass("client.TemperaturesService").getConstructor().newInstance();
            port = service.getClass().getMethod("getTemperaturesPort").invoke(service);
            toFahrenheit = loader.loadClass("client.Temperatures").getMethod("toFahrenheit", double.class);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private void generate(URI wsdl, Path work, String classPath) throws Exception {
        Class<?> tool = loader.loadClass("com.sun.tools.ws.wscompile.WsimportTool");
        String[] options =
                {"-quiet", "-Xnocompile", "-p", "client", "-s", work.toString(), "-d", work.toString(), wsdl.toString()};
        assertEquals(true, tool.getMethod("run", String[].class)
                .invoke(tool.getConstructor(OutputStream.class).newInstance(System.out), (Object) options));
        Stream<String> sources = ShopWar.filesIn(work.resolve("client")).stream().map(Path::toString);
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null,
                Stream.concat(Stream.of("-proc:none", "-cp", classPath), sources).toArray(String[]::new)));
    }

    /** Throws what the generated code throws. Any thread. */
    public double toFahrenheit(double celsius) throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            return (double) toFahrenheit.invoke(port, celsius);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception thrown ? thrown : e;
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
