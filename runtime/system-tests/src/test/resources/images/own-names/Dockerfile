FROM scratch
COPY --chmod=+x busybox /bin/
COPY .npmrc* /
RUN ["/bin/busybox", "--install", "-s", "/bin"]
RUN mkdir /www && echo served > /www/index.html
