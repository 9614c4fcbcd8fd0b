package io.lazuli.servlet.javax;

import io.lazuli.servlet.SignedInUser;
import java.io.IOException;
import java.util.Optional;
import javax.servlet.ServletRequest;
import javax.servlet.ServletResponse;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.ee8.nested.Authentication;
import org.eclipse.jetty.ee8.security.ServerAuthException;
import org.eclipse.jetty.ee8.security.UserAuthentication;
import org.eclipse.jetty.ee8.security.authentication.DeferredAuthentication;
import org.eclipse.jetty.ee8.security.authentication.LoginAuthenticator;
import org.eclipse.jetty.security.UserIdentity;

/** Takes the user of a request from the gateway. Without one, it refuses what has a constraint. */
final class GatewayAuthenticator extends LoginAuthenticator {

    @Override
    public String getAuthMethod() {
        return SignedInUser.AUTH_TYPE;
    }

    @Override
    public Authentication validateRequest(ServletRequest request, ServletResponse response, boolean mandatory)
            throws ServerAuthException {
        Optional<SignedInUser> user = SignedInUser.of(((HttpServletRequest) request)::getHeader);
        if (user.isPresent()) {
            return new UserAuthentication(
                    SignedInUser.AUTH_TYPE, UserIdentity.from(user.get().subject(), user.get(), user.get().roles()));
        }
        if (!mandatory || DeferredAuthentication.isDeferred((HttpServletResponse) response)) {
            return Authentication.UNAUTHENTICATED;
        }
        try {
            ((HttpServletResponse) response).sendError(HttpServletResponse.SC_FORBIDDEN);
        } catch (IOException e) {
            throw new ServerAuthException(e);
        }
        return Authentication.SEND_FAILURE;
    }

    @Override
    public boolean secureResponse(ServletRequest request, ServletResponse response, boolean mandatory, Authentication.User user) {
        return true;
    }
}
