# shellcheck shell=bash
# Statements in a bucket with object lock, against MinIO.
# needs: build/tools/minio/bin/minio

s3() { # path, then options for curl; prints the status
  curl -s -o answer -w '%{http_code}' --aws-sigv4 aws:amz:us-east-1:s3 -u testkey:testsecret1 \
    -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:2}" "$s3_url/$1"
}

make_bucket() { # options for making it
  s3_url=http://127.0.0.1:$(free_port)
  MINIO_UPDATE=off MINIO_BROWSER=off MINIO_CALLHOME_ENABLE=off MINIO_ROOT_USER=testkey MINIO_ROOT_PASSWORD=testsecret1 \
    "$SETTLED_SOURCE/build/tools/minio/bin/minio" server --address "${s3_url#http://}" --certs-dir certs objects >minio.log 2>&1 &
  children+=("$!")
  eventually curl -sf "$s3_url/minio/health/cluster"
  [[ $(s3 audit -X PUT "$@") == 200 ]]
}

start_with_bucket() {
  make_bucket "$@"
  SETTLED_STATEMENTS_S3_URL=$s3_url/audit SETTLED_STATEMENTS_S3_ACCESS_KEY=testkey \
    S3_SECRET=testsecret1 SETTLED_STATEMENTS_S3_SECRET_KEY=env:S3_SECRET start_development
  fetch_a_day
}

fetch_a_day() {
  settlectl account open --kind nostro --bank DAKRSNDA --currency XOF --external-id SBX-DAKRSNDA-XOF >said
  curl -sf "$(member 'it["sandbox"]' <settled-dev/endpoint.json)/sandbox/statements?account=SBX-DAKRSNDA-XOF&faults=charge" >day.sta
}

test_a_file_in_the_bucket_cannot_be_deleted_or_replaced() {
  start_with_bucket -H 'x-amz-bucket-object-lock-enabled: true'
  settlectl statement import day.sta --json >report.json
  local id object version
  id=$(member 'it["id"]' <report.json)
  object=$(member 'it["object"]' <report.json)
  object=${object#"$s3_url/"}
  [[ $object == *$(sha256sum day.sta | cut -c 1-64)* ]]
  [[ $(s3 "$object" -I) == 200 ]]
  version=$(tr -d '\r' <answer | sed -n 's/^x-amz-version-id: //Ip')
  [[ $(s3 "$object?versionId=$version" -X DELETE) == 400 ]]
  [[ $(s3 "$object" -X PUT -d forged) == 200 ]]
  settlectl statement file "$id" | cmp - day.sta

  # After it was withdrawn, the name in the bucket has the forged version.
  ends_with 0 settlectl statement withdraw "$id"
  settlectl statement import day.sta --json >report.json
  settlectl statement file "$(member 'it["id"]' <report.json)" | cmp - day.sta
}

test_temporary_credentials_write_under_a_prefix_of_a_busy_bucket() {
  make_bucket -H 'x-amz-bucket-object-lock-enabled: true'
  curl -sf --aws-sigv4 aws:amz:us-east-1:sts -u testkey:testsecret1 -d 'Action=AssumeRole&Version=2011-06-15' "$s3_url/" >role
  local part port
  for part in AccessKeyId SecretAccessKey SessionToken; do sed -n "s/.*<$part>\([^<]*\).*/\1/p" role >$part; done
  port=$(free_port)
  python3 "$SETTLED_SOURCE/tests/install/busy_bucket.py" "$port" "${s3_url##*:}" 2>busy.log &
  children+=("$!")
  eventually curl "http://127.0.0.1:$port"
  printf '%s\n' '[statements]' "s3_url = 'http://127.0.0.1:$port/audit/year=2026'" 's3_access_key = "file:AccessKeyId"' \
    's3_secret_key = "file:SecretAccessKey"' 's3_session_token = "file:SessionToken"' >settled.toml
  start_development
  fetch_a_day
  ends_with 0 settlectl statement import day.sta
  grep -q SlowDown busy.log
  [[ $(s3 "audit/year%3D2026/$(sha256sum day.sta | cut -c 1-64)") == 200 ]]
}

test_a_bucket_without_a_lock_imports_nothing() {
  start_with_bucket
  ends_with 75 settlectl statement import day.sta
  said 'nothing was imported' 'object lock'
  ends_with 1 settlectl server job run history
  ends_with 1 settlectl status
  said 'object lock'
  ends_with 0 settlectl statement list
  said 'No statement yet'
}

test_the_bucket_gets_only_the_encrypted_file() {
  SETTLED_STORAGE_ENCRYPT_FILES=true start_with_bucket -H 'x-amz-bucket-object-lock-enabled: true'
  settlectl statement import day.sta --json >report.json
  [[ $(s3 "$(member 'it["object"].split("/", 3)[3]' <report.json)") == 200 ]]
  ends_with 1 grep DAKRSNDA answer
  settlectl statement file "$(member 'it["id"]' <report.json)" | cmp - day.sta
}

test_an_archived_month_is_locked_until_its_retention_ends() {
  # shellcheck source=tests/install/history_fixture.sh
  source "$SETTLED_SOURCE/tests/install/history_fixture.sh"
  make_bucket -H 'x-amz-bucket-object-lock-enabled: true'
  [[ $(s3 unlocked -X PUT) == 200 ]]
  live_a_month true
  export SETTLED_ARCHIVE_S3_ACCESS_KEY=testkey S3_SECRET=testsecret1 SETTLED_ARCHIVE_S3_SECRET_KEY=env:S3_SECRET
  SETTLED_ARCHIVE_S3_URL=$s3_url/unlocked restart
  ends_with 1 settlectl server job run archive
  SETTLED_ARCHIVE_S3_URL=$s3_url/audit restart
  ends_with 0 settlectl server job run archive
  said '3 settlements archived'
  local object
  for object in $(in_books "select name || '?versionId=' || version from archive_files where archive is not null"); do
    [[ $(s3 "audit/$object" -X DELETE) == 400 && $(s3 "audit/$object") == 200 ]]
    mv answer "${object%\?*}"
  done
  ends_with 0 settlectl evidence check ./*.manifest --key "$(settlectl evidence key)"
}

test_a_wrong_region_is_a_concern_and_a_failed_export_is_not_locked_in_twice() {
  # shellcheck source=tests/install/history_fixture.sh
  source "$SETTLED_SOURCE/tests/install/history_fixture.sh"
  MINIO_SITE_REGION=us-east-1 make_bucket -H 'x-amz-bucket-object-lock-enabled: true'
  live_a_month true
  export SETTLED_ARCHIVE_S3_ACCESS_KEY=testkey S3_SECRET=testsecret1 SETTLED_ARCHIVE_S3_SECRET_KEY=env:S3_SECRET \
    SETTLED_ARCHIVE_S3_URL=$s3_url/audit/books
  SETTLED_ARCHIVE_S3_REGION=af-south-1 restart
  ends_with 1 settlectl server job run history
  ends_with 1 settlectl status
  said s3_region
  FAILPOINT='before_archive_lock:throw@1' restart
  eventually ends_with 1 settlectl server job run archive
  [[ $(s3 audit/books/2099-01-0badcafe.manifest -X PUT --data stray) == 200 ]]
  ends_with 0 settlectl server job run archive
  said '3 settlements archived' '1 files are unknown'
  books_say 'count(*) = 3 and count(archive) = 3 from archive_files'
  ends_with 0 settlectl server job run history
}

test_a_node_with_a_new_disk_finds_the_anchor_in_the_bucket() {
  # shellcheck source=tests/install/history_fixture.sh
  source "$SETTLED_SOURCE/tests/install/history_fixture.sh"
  make_bucket -H 'x-amz-bucket-object-lock-enabled: true'
  export SETTLED_ARCHIVE_S3_ACCESS_KEY=testkey S3_SECRET=testsecret1 SETTLED_ARCHIVE_S3_SECRET_KEY=env:S3_SECRET \
    SETTLED_ARCHIVE_S3_URL=$s3_url/audit
  start_development
  pay_a_little
  ends_with 0 settlectl server job run history
  remove_seals
  stop_settled
  rm settled-dev/last_seal
  SETTLED_ARCHIVE_S3_ACCESS_KEY=wrong start_development
  ends_with 1 settlectl verify
  said 'has not read the anchor'
  ends_with 1 settlectl evidence export "$(id_of true)" --out forged
  [[ ! -e forged ]]
  stop_settled
  start_development
  forgery_is_noticed
}
