#!/bin/sh
printf 'Content-Type: text/plain\r\n\r\n%s %s ' "$PUBLIC_URL" "$RELEASE"
redis-cli --no-auth-warning -u "$STORE_URL" incr count
