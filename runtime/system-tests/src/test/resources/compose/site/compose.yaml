services:
  front:
    image: ../tools.tar
    command: nginx -c /site/nginx.conf -e stderr
    volumes: ["./www:/site:ro", "/site/cache"]
  api:
    image: ../tools.tar
    command: nginx -c /api.conf -e stderr
    configs: [api.conf]
configs:
  api.conf:
    content: |
      daemon off;
      user root root;
      pid /tmp/pid;
      events {}
      http {
        access_log off;
        server { listen api:8000; location = /api/ { return 200 "api ${RELEASE:-1}"; } }
        server { listen api-0:9000; return 200 admin; }
      }
