services:
  counter:
    image: ../../tools.tar
    command: sh -c 'trap exit TERM; httpd -f -p 8000 -h /www & wait'
    env_file: .env
    volumes:
      - ../files/count.cgi:/www/cgi-bin/count:ro
    depends_on:
      store: {condition: service_healthy}
    restart: unless-stopped
  store:
    image: ../../tools.tar
    command: redis-server /etc/redis.conf
    volumes:
      - ../files/redis.conf:/etc/redis.conf:ro
      - ../files/data:/data
    healthcheck:
      test: redis-cli -a ${STORE_PASSWORD} ping | grep PONG
      interval: 2s
    restart: unless-stopped
