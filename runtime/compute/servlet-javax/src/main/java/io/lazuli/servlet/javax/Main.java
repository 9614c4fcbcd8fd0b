package io.lazuli.servlet.javax;

import io.lazuli.servlet.ContextSettings;
import io.lazuli.servlet.Environment;
import io.lazuli.servlet.WarServer;
import javax.websocket.server.ServerContainer;
import org.apache.taglibs.standard.functions.Functions;
import org.eclipse.jetty.ee8.nested.ContextHandler.CoreContextRequest;
import org.eclipse.jetty.ee8.webapp.WebAppContext;
import org.eclipse.jetty.security.EmptyLoginService;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.session.AbstractSessionManager;
import org.slf4j.LoggerFactory;

/** The servlet container for {@code javax.servlet}. */
public final class Main implements Environment {

    private final WebAppContext context = new WebAppContext();

    /** @param arguments as {@link WarServer#run} takes them */
    public static void main(String[] arguments) {
        WarServer.run(new Main(), arguments);
    }

    @Override
    public String name() {
        return "ee8";
    }

    @Override
    public Class<?> jstl() {
        return Functions.class;
    }

    @Override
    public Handler context(ContextSettings settings) {
        context.setContextPath("/");
        context.setLogger(LoggerFactory.getLogger("ServletContext"));
        context.setWar(settings.war().toUri().toString());
        context.setTempDirectory(settings.directory().toFile());
        context.setDefaultsDescriptor(settings.defaults().toString());
        context.setThrowUnavailableOnStartupException(true);
        context.setMaxFormContentSize(ContextSettings.MAX_FORM_BYTES);
        context.setMaxFormKeys(ContextSettings.MAX_FORM_KEYS);
        context.setProtectedTargets(ContextSettings.PRIVATE_PATHS.toArray(String[]::new));
        settings.hidden().forEach(context.getHiddenClassMatcher()::add);
        settings.attributes().forEach(context::setAttribute);
        // A WAR with a login-config starts, and lets nobody in until it names its users.
        context.getSecurityHandler().setLoginService(new EmptyLoginService());
        if (settings.signIn()) {
            context.getSecurityHandler().setAuthenticator(new GatewayAuthenticator());
        }
        context.getErrorHandler().setShowStacks(false);
        context.getErrorHandler().setShowServlet(false);
        AbstractSessionManager manager = (AbstractSessionManager) context.getSessionHandler().getSessionManager();
        manager.setHttpOnly(true);
        settings.sessions().ifPresent(stored -> context.getCoreContextHandler().insertHandler(stored.apply(manager).install(
                request -> Request.as(request, CoreContextRequest.class).getManagedSession(manager))));
        return context.get();
    }

    @Override
    public void started() {
        if (context.getServletContext().getAttribute(ServerContainer.class.getName()) instanceof ServerContainer sockets
                && sockets.getDefaultMaxSessionIdleTimeout() == ContextSettings.JETTY_WEBSOCKET_IDLE_MILLIS) {
            sockets.setDefaultMaxSessionIdleTimeout(0);
        }
    }
}
