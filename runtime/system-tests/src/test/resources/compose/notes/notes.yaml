# slogan: Notes in PostgreSQL, as a template in the format of Coolify.
# port: 8000

services:
  notes:
    image: ../tools.tar
    command: sh -c 'trap exit TERM; httpd -f -p 8000 -h /www & wait'
    environment:
      - SERVICE_URL_NOTES
      - DATABASE_URL=postgres://${SERVICE_USER_DB}:${SERVICE_PASSWORD_DB}@db/postgres
      - RELEASE=${RELEASE:-1}
    volumes:
      - type: bind
        source: ./notes.cgi
        target: /www/cgi-bin/notes
        content: |
          #!/bin/sh
          printf 'Content-Type: text/plain\r\n\r\n%s %s ' $SERVICE_URL_NOTES "$RELEASE"
          PGPASSWORD=${SERVICE_PASSWORD_DB} psql -h db -U $SERVICE_USER_DB postgres -qAt -c 'create table if not exists notes ()' \
            -c 'insert into notes default values' 2> /dev/null
          psql "$DATABASE_URL" -At -c 'select count(*) from notes' 2>&1
    depends_on:
      db: {condition: service_healthy}
  db:
    image: ../postgres.tar
    environment:
      - POSTGRES_USER=$SERVICE_USER_DB
      - POSTGRES_PASSWORD=$SERVICE_PASSWORD_DB
    volumes:
      - rows:/var/lib/postgresql
    healthcheck:
      test: ["CMD-SHELL", "pg_isready -h 127.0.0.1 -U ${POSTGRES_USER}"]
      interval: 2s
