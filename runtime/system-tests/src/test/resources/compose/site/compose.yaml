services:
  front:
    image: ../tools.tar
    command: nginx -c /site/nginx.conf -e stderr
    volumes: ["./www:/site:ro", "/site/cache"]
  api:
    image: ../tools.tar
    command: >
      sh -c 'trap exit TERM; mkdir -p /1/api /2; echo api ${RELEASE:-1} > /1/api/index.html; echo admin > /2/index.html;
      httpd -p api:9000 -h /2; httpd -f -p $$(hostname -i):8000 -h /1 & wait'
