# What all three members of settled's PostgreSQL share. Put it into a folder beside a member.yml, and run `patroni FOLDER`.
# docs/operate/cluster.md shows a member.yml. Its values win over these.
scope: settled
# A primary that cannot renew its key resets its machine before another one is promoted.
watchdog: {mode: required}
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 1
    retry_timeout: 9
    # No commit is acknowledged without a standby, and only that standby is promoted.
    synchronous_mode: true
    synchronous_mode_strict: true
    postgresql: {use_pg_rewind: true, parameters: {wal_keep_size: 1GB}}
  initdb: [data-checksums, {encoding: UTF8}, {locale: C}]
postgresql:
  bin_dir: /usr/lib/postgresql/15/bin
  data_dir: /var/lib/postgresql/15/settled
  basebackup: {checkpoint: fast}
  pg_hba: [host all all all scram-sha-256, host replication all all scram-sha-256]
  parameters: {shared_buffers: 512MB, wal_retrieve_retry_interval: 500ms}
  authentication:
    superuser: {username: postgres}
    replication: {username: replicator}
