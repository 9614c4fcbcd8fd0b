# shellcheck shell=sh disable=SC2016,SC2154
# The recipe for Maven.

maven_prepare() {
  mkdir -p "$cache/maven"
  ln -s "$cache/maven" "$HOME/.m2/repository"
  # A JVM ignores HOME, and Maven's own variable cannot have a path with spaces.
  export JDK_JAVA_OPTIONS="\"-Duser.home=$HOME\" $JDK_JAVA_OPTIONS" MAVEN_USER_HOME="$cache/maven-wrapper"
  unset MAVEN_CONFIG
  maven_wrapper=.mvn/wrapper/maven-wrapper.properties
  if [ -n "$MVNW_REPOURL" ] && [ -f "$maven_wrapper" ]; then
    # The wrapper would prefer this address to the mirror, and send it the mirror's password.
    filter_file "$maven_wrapper" sed '/^wrapperUrl/d'
  fi
}

maven_build() {
  set -- --batch-mode --no-transfer-progress --update-snapshots -Dstyle.color=never -DskipTests package
  if ! $has_roles && grep -q quarkus pom.xml; then set -- "$@" -Dquarkus.package.jar.type=uber-jar; fi
  if [ -f mvnw ] && [ -f "$maven_wrapper" ]; then
    # A checkout on Windows may have changed the line ends.
    filter_file mvnw tr -d '\r'
    step sh ./mvnw "$@"
  else
    has mvn || lacks Maven "add Maven's wrapper to the source"
    step mvn "$@"
  fi
}
