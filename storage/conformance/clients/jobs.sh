# The jobs of ./run: functions job_CLIENT_NAME. Each runs in a subshell and fails with its first failing command.

# prints TEXT COMMAND...
prints() {
  local output
  output=$("${@:2}")
  [ "$output" = "$1" ]
}

job_az_blobs() {
  az storage container create -n files
  az storage blob upload-batch -d files -s tree
  mkdir az-back
  az storage blob download-batch -s files -d az-back
  diff -r tree az-back
  prints success az storage blob copy start --source-uri http://127.0.0.1:10000/shop/files/large -c files -b copy --query copy_status
  az storage blob delete-batch -s files --pattern 'my dir/*'
  prints 5 az storage blob list -c files --query 'length(@)'
}

job_az_website() {
  az storage blob service-properties update --static-website --index-document index.html
  az storage blob upload -c '$web' -n index.html -f tree/a+b/c+d.txt
  prints plus curl -sS -H 'Host: shop.web.localhost' http://127.0.0.1:10000/
}

job_az_queues() {
  az storage queue create -n orders
  az storage message put -q orders --content 'Grüße <&>'
  prints 'Grüße <&>' az storage message get -q orders --query '[0].content'
}

job_az_tables() {
  az storage table create -n people
  az storage entity insert -t people -e PartitionKey=p 'RowKey=a b+c' name=Ada
  local others
  others=$(printf " or RowKey eq '%0150d'" {1..99})
  prints Ada az storage entity query -t people --filter "RowKey eq 'a b+c'$others" --query 'items[0].name'
}

# Defines the remote "lazuli". rclone 1.60 takes a whole URL only with a SAS.
remote() {
  export RCLONE_CONFIG=/dev/null RCLONE_CONFIG_LAZULI_TYPE=azureblob RCLONE_RETRIES=1 RCLONE_LOW_LEVEL_RETRIES=1
  if [[ $(rclone version) =~ ^rclone\ v1\.(5.|60)\. ]]; then
    RCLONE_CONFIG_LAZULI_SAS_URL="http://127.0.0.1:10000/shop?$(sas)"
    export RCLONE_CONFIG_LAZULI_SAS_URL
  else
    export RCLONE_CONFIG_LAZULI_{ENDPOINT=http://127.0.0.1:10000/shop,ACCOUNT=shop,KEY="$key"}
  fi
}

sas() {
  az storage account generate-sas --services b --resource-types sco --permissions rwdlac --expiry 2999-01-01T00:00:00Z "$@"
}

job_rclone_sync() {
  remote
  rclone sync tree lazuli:mirror
  rclone check tree lazuli:mirror
  cp -r tree rclone-back
  rm rclone-back/large
  rclone sync lazuli:mirror rclone-back
  diff -r tree rclone-back
}

job_rclone_move() {
  remote
  rclone copy "tree/my dir" "lazuli:moves/my dir"
  rclone move "lazuli:moves/my dir" "lazuli:moves/new dir"
  prints "new dir/sub dir/x y.txt" rclone lsf -R --files-only lazuli:moves
  rclone purge lazuli:moves
}

job_restic_backup() {
  remote
  export RESTIC_REPOSITORY="rclone:lazuli:backups/my repo" RESTIC_PASSWORD=test
  restic init
  restic backup tree up.log
  restic backup tree
  restic forget --group-by host --keep-last 1 --prune
  restic check --read-data
  restic restore latest --target restic-back
  diff -r tree restic-back/tree
}

jvm() {
  echo "127.0.0.1 localhost shop.blob.localhost $HOSTNAME" > hosts
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djdk.net.hosts.file=hosts -Dhttp{,s}.proxy{Host=127.0.0.1,Port=9} \
    '-Dhttp.nonProxyHosts=127.0.0.1|*.localhost' -cp "$work:$(cat "$here/target/classpath")" "$@"
}

hadoop_fs() {
  echo '<configuration/>' > core-site.xml
  jvm org.apache.hadoop.fs.FsShell -D "fs.azure.account.key.shop.blob.localhost:10000=$key" -D fs.azure.io.retry.max.retries=1 "$@"
}

job_wasb_files() {
  local root=wasb://lake@shop.blob.localhost:10000
  hadoop_fs -mkdir -p $root/in
  hadoop_fs -put tree $root/in
  hadoop_fs -mv $root/in $root/out
  hadoop_fs -get $root/out/tree wasb-back
  diff -r tree wasb-back
  hadoop_fs -rm -r $root/out
  prints "" hadoop_fs -ls $root/
}

job_java_batches() {
  jvm --source 17 "$here/java-batches"
}

job_python_batches() {
  "$python" "$here/batches.py"
}

job_nginx_tls() {
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lazuli -addext subjectAltName=IP:127.0.0.1 -keyout tls.key -out tls.crt
  cp "$here/nginx.conf" .
  nginx -p "$work" -c nginx.conf -e nginx.log
  local root=https://127.0.0.1:8443/shop token
  export {REQUESTS,CURL}_CA_BUNDLE=$work/tls.crt
  AZURE_STORAGE_CONNECTION_STRING="AccountName=shop;AccountKey=$key;BlobEndpoint=$root"
  az storage container create -n tls
  az storage blob upload -c tls -n large -f tree/large
  az storage blob copy start --source-uri $root/tls/large -c tls -b copy --requires-sync
  token=$(sas --https-only --ip 127.0.0.7)
  curl -sS --interface 127.0.0.7 "$root/tls/copy?$token" | cmp - tree/large
  curl -sS --interface 127.0.0.7 "$root?comp=list&$token" | grep "ServiceEndpoint=\"$root"
  curl -sS --interface 127.0.0.8 -H 'X-Forwarded-For: 127.0.0.7' "$root/tls/copy?$token" | grep SourceIPMismatch
  curl -sS --interface 127.0.0.7 -H 'X-Forwarded-Proto: https' "http://127.0.0.1:10000/shop/tls/copy?$token" | grep ProtocolMismatch
}
