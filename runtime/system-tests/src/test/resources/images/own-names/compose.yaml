# This httpd takes only numeric addresses, so each command resolves its name first.
services:
  front:
    build: .
    command: sh -c 'exec httpd -f -p $$(hostname -i):8000 -h /www'
    healthcheck:
      test: wget -qO- http://$$HOSTNAME:8000/
      interval: 1s
  broker:
    build: .
    command: sh -c 'httpd -p 127.0.0.1:9001 -h /www; exec httpd -f -p $$(grep broker$$ /etc/hosts | cut -f1):9000 -h /www'
    healthcheck:
      test: wget -qO- http://broker:9000/
      interval: 1s
