services:
  front:
    image: httpd
    ports: ["8080:8080"]
    volumes: ["./www:/www:ro"]
    environment:
      HOST: ${CACHE_HOST:-the_cache}
    depends_on:
      the_cache: { condition: service_healthy }
    deploy: { replicas: 2 }
  the_cache:
    image: redis
    command: redis-server --appendonly yes --appendfsync always --protected-mode no
    ports: ["6379:6379"]
    volumes: ["counts:/data"]
    healthcheck:
      test: [CMD, redis-cli, ping]
volumes:
  counts:
