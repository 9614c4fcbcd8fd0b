// The init script of the recipe for Gradle 6 or later.
def mirror = System.getenv('MVNW_REPOURL')

def leadToMirror = { repository ->
    if (repository instanceof MavenArtifactRepository && repository.url?.host in ['repo.maven.apache.org', 'repo1.maven.org']) {
        repository.url = mirror
        repository.allowInsecureProtocol = true
        if (System.getenv('MVNW_USERNAME')) {
            repository.credentials.username = System.getenv('MVNW_USERNAME')
            repository.credentials.password = System.getenv('MVNW_PASSWORD') ?: ''
        }
    }
}

if (mirror) {
    beforeSettings { settings ->
        settings.buildscript.repositories.all(leadToMirror)
        settings.pluginManagement.repositories.all(leadToMirror)
        if (settings.hasProperty('dependencyResolutionManagement')) {
            settings.dependencyResolutionManagement.repositories.all(leadToMirror)
        }
    }
    // Many plug-ins of the portal are also in Maven Central.
    settingsEvaluated { settings ->
        def repositories = settings.pluginManagement.repositories
        if (repositories.empty) {
            repositories.mavenCentral()
            repositories.gradlePluginPortal()
        }
    }
    allprojects {
        buildscript.repositories.all(leadToMirror)
        repositories.all(leadToMirror)
    }
}

// A later JDK compiles for the release of the project's toolchain. Kotlin's compiler would not follow.
allprojects { project ->
    project.afterEvaluate {
        def java = project.extensions.findByName('java')
        def wanted = java?.hasProperty('toolchain') ? java.toolchain.languageVersion.orNull : null
        def running = JavaVersion.current().majorVersion as int
        if (wanted && wanted.asInt() < running && !project.plugins.hasPlugin('org.jetbrains.kotlin.jvm')) {
            java.toolchain.languageVersion = JavaLanguageVersion.of(running)
            // Earlier versions refuse these beside a toolchain.
            if (project.gradle.gradleVersion.tokenize('.').first().toInteger() >= 8) {
                java.sourceCompatibility = java.targetCompatibility = JavaVersion.toVersion(wanted.asInt())
            }
            project.tasks.withType(JavaCompile).configureEach { it.options.release = wanted.asInt() }
        }
    }
}

// The task stage often depends on the tests.
allprojects { tasks.withType(Test).configureEach { enabled = false } }

// The first name that any project has decides. A Procfile may need any archive.
def hasRoles = System.getenv('LAZULI_HAS_ROLES') == 'true'
def names = hasRoles ? ['stage'] : ['bootWar', 'bootJar', 'shadowJar', 'war', 'installDist']
rootProject { root ->
    def named = { name -> root.allprojects.collect { it.tasks.findByName(name) }.findAll { it?.enabled } }
    root.tasks.register('lazuliBuild') {
        dependsOn { names.findResult { named(it) ?: null } ?: named('assemble') + named('installDist') }
    }
}
