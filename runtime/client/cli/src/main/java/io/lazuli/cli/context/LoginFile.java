package io.lazuli.cli.context;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What {@code lazuli login} keeps for one cloud, in {@code logins} beside the contexts. The file's name is derived from the
 * cloud's addresses, so a token is never sent to others.
 */
public record LoginFile(PrivateFile file) {

    /**
     * @param client that asks the issuer for the next token
     * @param secret the refresh token of a person, or the secret of a client
     * @param renewAtMillis by this machine's clock
     */
    public record Login(String client, String secret, String accessToken, long renewAtMillis) {

        @Override
        public String toString() {
            return "Login[" + client + "]";
        }
    }

    /** @param context empty for a cloud that only its endpoints name */
    public static LoginFile ofEndpoints(ContextFile contexts, String context, List<String> endpoints) {
        return of(contexts, context + " " + endpoints.stream().sorted().toList());
    }

    public static LoginFile ofDirectory(ContextFile contexts, Path data) {
        return of(contexts, data.toAbsolutePath().normalize().toString());
    }

    /** False for a user who has never signed in, whose commands then need no name of a file. */
    public static boolean mayExist(ContextFile contexts) {
        return Files.isDirectory(directory(contexts));
    }

    private static LoginFile of(ContextFile contexts, String cloud) {
        UUID name = UUID.nameUUIDFromBytes(cloud.getBytes(StandardCharsets.UTF_8));
        return new LoginFile(new PrivateFile(directory(contexts).resolve(name + ".json")));
    }

    private static Path directory(ContextFile contexts) {
        return contexts.path().resolveSibling("logins");
    }

    public boolean exists() {
        return Files.exists(file.path());
    }

    public Optional<Login> read() {
        try {
            JsonNode json = ApiJson.read(Files.readAllBytes(file.path()), JsonNode.class);
            return Optional.of(new Login(json.required("client").asText(), json.required("secret").asText(),
                    json.required("accessToken").asText(), json.required("renewAtMillis").asLong()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            // A parser's message quotes the text.
            throw new CliException("cannot read the sign-in in " + file.path() + "; run 'lazuli login' or 'lazuli logout'");
        }
    }

    /** To be called within {@link PrivateFile#locked}. Returns the login. */
    public Login write(Login login) {
        file.replace(ApiJson.object().put("client", login.client()).put("secret", login.secret())
                .put("accessToken", login.accessToken()).put("renewAtMillis", login.renewAtMillis()).toPrettyString() + "\n");
        return login;
    }
}
