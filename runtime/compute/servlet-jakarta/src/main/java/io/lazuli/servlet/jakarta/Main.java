package io.lazuli.servlet.jakarta;

import io.lazuli.servlet.ContextSettings;
import io.lazuli.servlet.Environment;
import io.lazuli.servlet.WarServer;
import jakarta.websocket.server.ServerContainer;
import org.apache.taglibs.standard.functions.Functions;
import org.eclipse.jetty.ee11.servlet.SessionHandler;
import org.eclipse.jetty.ee11.webapp.WebAppContext;
import org.eclipse.jetty.security.EmptyLoginService;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.slf4j.LoggerFactory;

/** The servlet container for {@code jakarta.servlet}. */
public final class Main implements Environment {

    private final WebAppContext context = new WebAppContext();

    /** @param arguments as {@link WarServer#run} takes them */
    public static void main(String[] arguments) {
        WarServer.run(new Main(), arguments);
    }

    @Override
    public String name() {
        return "ee11";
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
            // Jetty would drop an authenticator for the WAR's login-config. It asks the factory afterwards.
            context.getSecurityHandler().setAuthenticatorFactory((server, owner, configuration) -> new GatewayAuthenticator());
        }
        ErrorHandler errors = (ErrorHandler) context.getErrorHandler();
        errors.setShowStacks(false);
        errors.setShowOrigin(false);
        context.getServletHandler().setDecodeAmbiguousURIs(true);
        SessionHandler manager = context.getSessionHandler();
        manager.setHttpOnly(true);
        settings.sessions().ifPresent(stored -> context.insertHandler(stored.apply(manager).install(manager::getManagedSession)));
        return context;
    }

    @Override
    public void started() {
        if (context.getServletContext().getAttribute(ServerContainer.class.getName()) instanceof ServerContainer sockets
                && sockets.getDefaultMaxSessionIdleTimeout() == ContextSettings.JETTY_WEBSOCKET_IDLE_MILLIS) {
            sockets.setDefaultMaxSessionIdleTimeout(0);
        }
    }
}
