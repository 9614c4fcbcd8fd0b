package io.lazuli.samples.teamsite.cloud;

import com.azure.core.credential.TokenCredential;
import com.azure.core.credential.TokenRequestContext;
import com.azure.identity.ManagedIdentityCredentialBuilder;
import org.springframework.stereotype.Service;

/** The deployment's managed identity. The site has no key. */
@Service
public final class Identity {

    private final TokenCredential credential = new ManagedIdentityCredentialBuilder().build();

    public TokenCredential credential() {
        return credential;
    }

    /** The credential keeps a token until it is about to end. */
    String token(String resource) {
        return credential.getTokenSync(new TokenRequestContext().addScopes(resource + "/.default")).getToken();
    }
}
