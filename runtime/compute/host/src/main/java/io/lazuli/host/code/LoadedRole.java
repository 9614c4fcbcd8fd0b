package io.lazuli.host.code;

import com.typesafe.config.Config;
import io.lazuli.host.packages.CodeRun;
import io.lazuli.host.packages.OwnSystemClassLoader;
import io.lazuli.host.packages.RoleClassLoader;
import io.lazuli.host.site.StaticSite;
import io.lazuli.spec.role.WebOptions;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;

/** A role object and the class loader that it lives in. Closing it leaves the object usable as far as its classes are loaded. */
record LoadedRole<R>(R role, RoleClassLoader loader) implements AutoCloseable {

    /** Runs code of the package (initialisers, constructor), with the thread's context class loader set. */
    static <R> LoadedRole<R> load(CodeSpec spec, Class<R> kind) throws Exception {
        CodeRun run = new CodeRun(spec.key(), spec.generation(), spec.run());
        RoleClassLoader loader = spec.hasOwnActorSystem() ? OwnSystemClassLoader.of(run, spec.jars(), spec.settings())
                : RoleClassLoader.of(run, spec.jars());
        try {
            Thread.currentThread().setContextClassLoader(loader);
            if (spec.hasOwnActorSystem()) {
                ((OwnSystemClassLoader) loader).registerDrivers();
            }
            Config web = spec.codeOptions().getConfig("web");
            WebOptions site = new WebOptions(0, 0, "", false, false, "", false, web.getString("site"), web.getString("fallback"));
            Object role = site.servesSite() ? new StaticSite(spec.jars().jar(), site)
                    : Class.forName(spec.roleClass(), true, loader).getConstructor().newInstance();
            return new LoadedRole<>(kind.cast(role), loader);
        } catch (InvocationTargetException e) {
            loader.close();
            throw e.getCause() instanceof Exception cause ? cause : e;
        } catch (Throwable e) {
            loader.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        // An actor system still loads classes while it ends, so OwnSystemCode closes its loader.
        if (!loader.hasOwnActorSystem()) {
            loader.close();
        }
    }
}
