x-app: &app
  image: ../tools.tar
  environment:
    DATABASE_URL: postgres://shop:${DB_PASSWORD:-first}@db/postgres
    RELEASE: ${RELEASE:-1}
services:
  db:
    image: ../postgres.tar
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: "${DB_PASSWORD:-first}"}
    volumes: ["./data:/var/lib/postgresql", "/etc/localtime:/etc/localtime:ro"]
    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 2s}
  seed:
    image: ../tools.tar
    command: psql postgres://shop:${DB_PASSWORD:-first}@db/postgres -c "create table if not exists seeds (at time);\ninsert into seeds values (now())"
    depends_on: {db: {condition: service_healthy}}
  worker:
    <<: *app
    command: sh -c 'trap exit TERM; echo $$RELEASE >> /media/releases; sleep 9999 & wait'
    volumes: ["./media:/media"]
    tmpfs: /scratch:size=1m
    restart: always
  web:
    <<: *app
    command: sh -c 'trap exit TERM; httpd -f -p 8000 -h /media & wait'
    volumes: ["./media:/media:ro"]
    depends_on: [proxy]
  proxy:
    image: ../tools.tar
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
