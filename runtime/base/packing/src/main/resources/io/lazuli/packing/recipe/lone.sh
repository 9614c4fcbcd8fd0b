# shellcheck shell=sh disable=SC2154
# Starts a lone script. A worker gets a service.conf, because that of a Procfile would have no instance.

lone_finish() {
  has "$lone_program" || fail "$lone_file is meant for $lone_program, which the build lacks; add a Procfile"
  if [ -z "$lone_conf" ]; then
    echo "$lone_file is taken for a server, so it is the web role. It must listen on the port in the variable PORT."
    default_process "web: $lone_program $lone_file"
  else
    echo "$lone_file shows no sign of a server, so it is a worker: it has no address, and must run until it is stopped."
    echo "If it is a server, add a Procfile with the line: web: $lone_program $lone_file"
    printf '%s\n' "$lone_conf" >"$lone_conf_path"
  fi
}
