package io.lazuli.servlet.jakarta;

import io.lazuli.servlet.SignedInUser;
import org.eclipse.jetty.security.AuthenticationState;
import org.eclipse.jetty.security.UserIdentity;
import org.eclipse.jetty.security.authentication.LoginAuthenticator;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Takes the user of a request from the gateway. Without one, Jetty refuses what has a constraint. */
final class GatewayAuthenticator extends LoginAuthenticator {

    @Override
    public String getAuthenticationType() {
        return SignedInUser.AUTH_TYPE;
    }

    @Override
    public AuthenticationState validateRequest(Request request, Response response, Callback callback) {
        return SignedInUser.of(request.getHeaders()::get).map(user -> new UserAuthenticationSucceeded(
                SignedInUser.AUTH_TYPE, UserIdentity.from(user.subject(), user, user.roles()))).orElse(null);
    }
}
