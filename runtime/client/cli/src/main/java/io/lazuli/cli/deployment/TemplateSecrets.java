package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.compose.ComposeFile;
import io.lazuli.packing.compose.GeneratedVariable;
import java.net.HttpURLConnection;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives each generated variable of a template its secret. The first of these decides: a value that the command gives, the secret
 * that the live deployment has for it, its plain value there, an earlier secret of this deployment, and a new value.
 */
final class TemplateSecrets {

    private final String deployment;
    private final ComposeTarget target;
    private final AdminClient admin;
    private final AdminClient inProject;
    private final Set<String> empty = new HashSet<>();
    /** The next three are by the keys of the variables. */
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, String> knownValues = new HashMap<>();
    private final Map<String, GeneratedVariable> missing = new LinkedHashMap<>();
    private final SecureRandom random = new SecureRandom();
    private EarlierValues live = EarlierValues.of(Map.of(), List.of());
    private Set<String> stored;

    TemplateSecrets(String deployment, ComposeTarget target, AdminClient admin, AdminClient inProject) {
        this.deployment = deployment;
        this.target = target;
        this.admin = admin;
        this.inProject = inProject;
    }

    private String ownName(GeneratedVariable variable) {
        return SecretApi.prefixOfTemplate(deployment) + variable.name();
    }

    private Set<String> stored() {
        if (stored == null) {
            stored = patiently(() -> inProject.call(SecretApi.LIST)).secrets().stream().map(SecretApi.Secret::name)
                    .collect(Collectors.toSet());
        }
        return stored;
    }

    /** The operator of one deployment sees no secrets of the project. */
    boolean holdsAnyOf(Collection<GeneratedVariable> variables) {
        return target.knowsComposeKeys() && (variables.stream().anyMatch(variable -> target.settings().stream()
                        .anyMatch(setting -> setting.key().equals(variable.key()) && isOwn(setting, deployment)))
                || Lookup.unless(refusal -> refusal.status() == HttpURLConnection.HTTP_FORBIDDEN, this::stored)
                        .filter(all -> variables.stream().map(this::ownName).anyMatch(all::contains)).isPresent());
    }

    /** Whether it has a secret that a template has made for this deployment. */
    static boolean isOwn(ConfigApi.Setting setting, String deployment) {
        return setting.secret() != null && setting.secret().name().startsWith(SecretApi.prefixOfTemplate(deployment));
    }

    Set<String> emptyVariables() {
        return empty;
    }

    /** Looks for the values that the live deployment has. If some are empty, the file must be read again. */
    void readLiveValues(ComposeFile compose, Console console) {
        List<GeneratedVariable> open = compose.generatedVariables().stream().filter(one -> one.given().isEmpty()).toList();
        if (compose.generatedVariables().isEmpty() || target.roles().isEmpty()) {
            return;
        }
        live = EarlierValues.of(compose.settings(), target.settings());
        // The audit log records this, so it is asked only if a variable has no secret yet.
        if (open.stream().anyMatch(one -> !live.secrets().containsKey(one.key()) && live.unknown().contains(one.key()))) {
            live = EarlierValues.of(compose.settings(),
                    patiently(() -> admin.call(ConfigApi.REVEAL, new OfDeployment(deployment))).settings());
        }
        open.stream().filter(one -> !live.secrets().containsKey(one.key()) && "".equals(live.values().get(one.key())))
                .filter(one -> !holdsAnyOf(List.of(one))).forEach(one -> {
                    empty.add(one.key());
                    console.note("lazuli: warning: " + one.name() + " stays empty, as " + deployment
                            + " has it; to change that, give it a value in .env");
                });
    }

    /** Decides the secrets, and names them in the overrides. It stores nothing. */
    void addTo(Overrides given, ComposeFile compose) {
        List<GeneratedVariable> variables = compose.generatedVariables();
        if (variables.isEmpty()) {
            return;
        }
        if (!target.knowsComposeKeys()) {
            throw new CliException("a template that generates values needs format level " + FormatLevel.COMPOSE
                    + "; upgrade the cloud, or set " + namesOf(variables) + " in .env");
        }
        List<ConfigApi.Setting> ofCommand = settingsOf(given);
        EarlierValues byHand = EarlierValues.of(compose.settings(), ofCommand);
        ofCommand.stream().filter(setting -> setting.value() != null)
                .forEach(setting -> byHand.values().put(setting.key(), setting.value()));
        variables.forEach(variable -> decide(variable, byHand));
        refuseToLockOut(compose);
        compose.secretKeys().forEach((role, keys) -> keys.forEach(key ->
                given.secrets().addFirst(role + "." + key + "=" + names.get(key))));
    }

    private static List<ConfigApi.Setting> settingsOf(Overrides given) {
        return Stream.of(given.settings(), given.secrets()).flatMap(list -> list.stream().map(assignment -> {
            String[] parts = assignment.split("=", 2);
            String[] slot = parts[0].split("\\.", 2);
            boolean secret = given.secrets().contains(assignment);
            return new ConfigApi.Setting(slot[0], slot[1], "role", secret ? null : parts[1], false,
                    secret ? new ConfigApi.SecretUse(parts[1], 0, 0) : null);
        })).toList();
    }

    private void decide(GeneratedVariable variable, EarlierValues byHand) {
        String key = variable.key();
        Optional<String> ofCommand = Optional.ofNullable(byHand.values().get(key)).filter(value -> !value.isEmpty());
        Optional<String> given = ofCommand.or(variable::given);
        // A secret that a person has named overrides the file in later deploys too.
        Optional<String> secret = Optional.ofNullable(byHand.secrets().get(key))
                .or(() -> Optional.ofNullable(live.secrets().get(key))
                        .filter(name -> name.equals(ownName(variable)) ? given.isEmpty() : ofCommand.isEmpty()));
        names.put(key, secret.orElse(ownName(variable)));
        if (secret.isEmpty()) {
            given.or(() -> Optional.ofNullable(live.values().get(key))).filter(value -> !value.isEmpty())
                    .ifPresent(value -> knownValues.put(key, value));
            if (!stored().contains(ownName(variable))) {
                missing.put(key, variable);
            }
        }
    }

    /** Data that the deployment has, or has left, may need values that nobody has told. */
    private void refuseToLockOut(ComposeFile compose) {
        List<GeneratedVariable> fresh = missing.values().stream().filter(one -> !knownValues.containsKey(one.key())).toList();
        List<GeneratedVariable> unknown = fresh.stream()
                .filter(one -> live.unknown().contains(one.key()) || mayBeInLiveFile(one, compose)).toList();
        if (!unknown.isEmpty()) {
            throw new CliException(deployment + " may have values for " + namesOf(unknown) + " that this deploy cannot tell; see "
                    + "'lazuli config " + deployment + " --reveal'" + remedy(unknown));
        }
        if (!fresh.isEmpty() && target.roles().isEmpty() && !target.volumes().isEmpty()) {
            throw new CliException("the volumes that " + deployment + " has left may need the earlier values of " + namesOf(fresh)
                    + remedy(fresh) + ". To begin anew, choose another --name, or run 'lazuli rm " + deployment + " --purge'");
        }
    }

    /** A deployment with plain values has them in the files of its package, which no setting shows. */
    private boolean mayBeInLiveFile(GeneratedVariable variable, ComposeFile compose) {
        return target.roles().stream()
                .anyMatch(role -> compose.secretKeys().getOrDefault(role, Set.of()).contains(variable.key()))
                && target.settings().stream().noneMatch(setting -> isOwn(setting, deployment))
                && compose.settings().values().stream().flatMap(values -> values.values().stream())
                        .noneMatch(value -> value.contains(variable.reference()));
    }

    private String remedy(List<GeneratedVariable> variables) {
        return ". Give each in .env, or store it with 'lazuli secret set' as "
                + variables.stream().map(this::ownName).collect(Collectors.joining(", "));
    }

    private static String namesOf(Collection<GeneratedVariable> variables) {
        return variables.stream().map(GeneratedVariable::name).collect(Collectors.joining(", "));
    }

    /** For a comparison: a secret that is not stored yet becomes a plain setting that says so. */
    void markMissing(Overrides given) {
        List<String> bound = given.secrets().stream().filter(assignment -> missing.keySet().stream()
                .anyMatch(key -> assignment.endsWith("." + key + "=" + names.get(key)))).toList();
        given.secrets().removeAll(bound);
        bound.forEach(assignment -> given.settings().add(assignment.split("=", 2)[0] + "=(new secret)"));
    }

    /** Stores what {@link #addTo} has decided. */
    void store(ComposeFile compose, Console told) {
        Map<String, String> values = new HashMap<>(knownValues);
        Map<String, String> created = new HashMap<>();
        missing.forEach((key, variable) -> {
            if (!values.containsKey(key)) {
                values.put(key, generate(variable, values));
            }
            created.put(names.get(key), values.get(key));
        });
        List<String> made = created.isEmpty() ? List.of()
                : patiently(() -> inProject.call(SecretApi.CREATE, new SecretApi.Create(new SecretApi.Values(created)))).names();
        if (!made.isEmpty()) {
            told.print("Stored the secrets " + String.join(", ", made) + ". 'lazuli secret show NAME' prints one.");
        }
        Set<String> changed = new HashSet<>();
        for (GeneratedVariable variable : compose.generatedVariables()) {
            String name = names.get(variable.key());
            // A token of the earlier signing key would no longer pass.
            if (name.equals(ownName(variable)) && !Collections.disjoint(variable.generator().inputs(), changed)) {
                values.computeIfAbsent(variable.key(), any -> generate(variable, Map.copyOf(values)));
            }
            if (values.containsKey(variable.key()) && !missing.containsKey(variable.key())
                    && update(name, values.get(variable.key()), told)) {
                changed.add(variable.key());
            }
        }
    }

    private String generate(GeneratedVariable variable, Map<String, String> values) {
        return variable.generator().generate(random, Instant.now(), input -> valueOf(input, values));
    }

    /** A token that comes with a later version of a template is signed with the key that is stored. */
    private String valueOf(String key, Map<String, String> values) {
        return values.containsKey(key) || !names.containsKey(key) ? values.getOrDefault(key, "")
                : patiently(() -> inProject.call(SecretApi.REVEAL, new SecretApi.OfVersion(names.get(key), 0))).value();
    }

    /** Returns whether the secret had another value. */
    private boolean update(String name, String value, Console told) {
        SecretApi.Stored result =
                patiently(() -> inProject.call(SecretApi.SET, new SecretApi.SetValue(name, new SecretApi.Value(value))));
        if (result.changed()) {
            told.print("Stored a new value of " + name + " as version " + result.version() + ".");
            BuildGuard.awaitUpdate(admin, told, deployment);
        }
        return result.changed();
    }
}
