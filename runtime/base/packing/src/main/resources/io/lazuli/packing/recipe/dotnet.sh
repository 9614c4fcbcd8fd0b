# shellcheck shell=sh disable=SC2016,SC2154
# The recipe for .NET. It publishes to bin/publish beside the project, where a Procfile for Heroku expects it.

dotnet_prepare() {
  export DOTNET_NOLOGO=1 DOTNET_GENERATE_ASPNET_CERTIFICATE=false DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=true
  export MSBUILDDISABLENODEREUSE=1 UseSharedCompilation=false
}

dotnet_build() {
  dotnet_project=./${PROJECT:-$dotnet_project}
  [ -f "$dotnet_project" ] || fail "name the project with --build-set PROJECT=FILE; found: ${dotnet_candidates:-no program}"
  if [ -f .config/dotnet-tools.json ] || [ -f dotnet-tools.json ]; then step dotnet tool restore; fi
  step dotnet publish "$dotnet_project" --configuration Release -p:PublishDir=bin/publish/ -p:NuGetAudit=false
  dotnet_folder=${dotnet_project%/*}
  # The first has the addresses and paths of the build, and the second is a copy of the result.
  rm -rf "${dotnet_folder:?}/obj" "${dotnet_folder:?}/bin/Release"
  $has_roles || dotnet_default_process
}

dotnet_default_process() {
  dotnet_name=$(basename "${dotnet_project%.*}")
  set -- "$dotnet_folder/bin/publish/$dotnet_name.runtimeconfig.json"
  [ -f "$1" ] || set -- "$dotnet_folder"/bin/publish/*.runtimeconfig.json
  if [ $# -ne 1 ] || [ ! -f "$1" ]; then fail "found no single program in $dotnet_folder/bin/publish; add a Procfile"; fi
  dotnet_line="cd $(quote "${1%/*}") && dotnet $(quote "$(basename "$1" .runtimeconfig.json).dll")"
  if grep -q Microsoft.AspNetCore.App "$1"; then
    # The option also goes before the key Urls of appsettings.json.
    default_process "web: $dotnet_line --urls \"\$ASPNETCORE_URLS\""
  else
    default_process "worker: $dotnet_line"
  fi
}

dotnet_finish() {
  profile_listen_address
  profile '[ -z "$PORT" ] || export ASPNETCORE_URLS="http://$LAZULI_LISTEN" ASPNETCORE_HTTP_PORTS=' \
    'export ASPNETCORE_FORWARDEDHEADERS_ENABLED="${ASPNETCORE_FORWARDEDHEADERS_ENABLED:-true}" DOTNET_CLI_TELEMETRY_OPTOUT=1' \
    'export DOTNET_ROOT="${DOTNET_ROOT:-$(dirname "$(readlink -f "$(command -v dotnet)")")}"'
}
