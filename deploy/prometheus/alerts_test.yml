# promtool test rules alerts_test.yml
#
# `ALERTS` has one series for each alert that fires. "1+0x10" is 1, eleven times, a minute apart.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: A quiet night wakes nobody
    interval: 1m
    input_series:
      - {series: 'up{job="settled",instance="a"}', values: '1+0x480'}
      - {series: 'process_start_time_seconds{job="settled",instance="a"}', values: '100+0x480'}
      - {series: 'settled_ready{job="settled",instance="a"}', values: '1+0x480'}
      - {series: 'settled_database_up{job="settled",instance="a"}', values: '1+0x480'}
      - {series: 'settled_sends_stopped{job="settled",instance="a"}', values: '0+0x480'}
      - {series: 'settled_invariant_violations{job="settled",instance="a",name="sum"}', values: '0+0x480'}
      - {series: 'settled_books_checked_timestamp_seconds{job="settled",instance="a"}', values: '0+60x480'}
      - {series: 'settled_books_check_seconds{job="settled",instance="a"}', values: '1+0x480'}
      # Now and then a payment is in doubt for a moment, and a bank stumbles.
      - {series: 'settled_unknown{job="settled",instance="a",rail="DAKAR"}', values: '0 0 3 1 0x476'}
      - {series: 'settled_unknown_oldest_seconds{job="settled",instance="a"}', values: '0 0 20 40 0x476'}
      - {series: 'settled_breaker_state{job="settled",instance="a",connector="DAKAR"}', values: '0 0 2 1 0x476'}
      - {series: 'settled_breaker_trips_total{job="settled",instance="a",connector="DAKAR"}', values: '0 0 1+0x477'}
      - {series: 'settled_failures_ahead_total{job="settled",instance="a",rail="DAKAR"}', values: '0+0x480'}
      - {series: 'settled_waiting_for_rail{job="settled",instance="a",rail="DAKAR"}', values: '0 0 7 2 0x476'}
      - {series: 'settled_waiting{job="settled",instance="a"}', values: '20000+0x480'}
      - {series: 'settled_room{job="settled",instance="a",rail="DAKAR"}', values: '9000+0x480'}
      - {series: 'settled_held{job="settled",instance="a",rail="DAKAR"}', values: '0+0x480'}
      - {series: 'molam_bank_connector_latency_seconds{job="settled",instance="a",connector="DAKAR",quantile="0.95"}', values: '0.4+0x480'}
      - {series: 'molam_bank_connector_requests_total{job="settled",instance="a",connector="DAKAR",operation="send",status="completed"}', values: '0+600x480'}
      - {series: 'molam_bank_connector_failures_total{job="settled",instance="a",connector="DAKAR",error_code="timeout"}', values: '0+1x480'}
      - {series: 'settled_disk_free_bytes{job="settled",instance="a"}', values: '500000000000-1000000x480'}
      - {series: 'settled_disk_size_bytes{job="settled",instance="a"}', values: '1000000000000+0x480'}
      - {series: 'settled_commit_seconds_bucket{job="settled",instance="a",le="0.01"}', values: '0+600x480'}
      - {series: 'settled_commit_seconds_bucket{job="settled",instance="a",le="+Inf"}', values: '0+601x480'}
      - {series: 'settled_shed_total{job="settled",instance="a"}', values: '0+0x480'}
      - {series: 'settled_restarts_total{job="settled",instance="a",actor="settlement"}', values: '0 0 1+0x477'}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{alertstate="firing"}[8h])', eval_time: 8h, exp_samples: []}
      - {expr: 'avg_over_time(settled:available[8h])', eval_time: 8h, exp_samples: [{labels: '{job="settled",instance="a"}', value: 1}]}

  - name: A bank answers again, and its alert lasts only while payments wait
    interval: 1m
    input_series:
      - {series: 'settled_breaker_state{job="settled",instance="a",connector="DAKAR"}', values: '2 2 1+0x10'}
      - {series: 'settled_waiting_for_rail{job="settled",instance="a",rail="DAKAR"}', values: '6+0x5 0+0x6'}
      - {series: 'up{job="settled",instance="a"}', values: '1+0x12'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="SettledBankSilent",alertstate="firing"})', eval_time: 4m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="SettledBankSilent"})', eval_time: 8m, exp_samples: []}

  - name: A bank falls silent at two in the morning
    interval: 1m
    external_labels: {settled_url: 'https://settled.example'}
    input_series:
      - {series: 'settled_breaker_state{job="settled",connector="DAKAR"}', values: '0 0 2 2 1 2 2+0x60'}
      - {series: 'settled_unknown{job="settled",rail="DAKAR"}', values: '0 0 209+0x64'}
      - {series: 'settled_unknown_oldest_seconds{job="settled"}', values: '0 0 0+60x64'}
      - {series: 'settled_waiting_for_rail{job="settled",rail="DAKAR"}', values: '0 0 88+0x64'}
      - {series: 'settled_held{job="settled",rail="DAKAR"}', values: '0+0x66'}
      - {series: 'settled_failures_ahead_total{job="settled",rail="DAKAR"}', values: '0+0x30 0+1x35'}
      - {series: 'up{job="settled"}', values: '1+0x66'}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 3m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="SettledBankSilent"}', value: 1}
          - {labels: '{alertname="SettledMoneyInDoubt"}', value: 1}
          - {labels: '{alertname="SettledPaymentsWait"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing",severity="page"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="SettledBankSilent"}', value: 1}
          - {labels: '{alertname="SettledPaymentsWillFail"}', value: 1}
          - {labels: '{alertname="SettledDoubtNeedsPeople"}', value: 1}
    alert_rule_test:
      - alertname: SettledMoneyInDoubt
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: ticket, job: settled, rail: DAKAR}
            exp_annotations:
              summary: '209 payments over DAKAR are in doubt. The bank may have made them: do not send them again.'
              summary_fr: '209 paiements via DAKAR sont en doute. La banque les a peut-être exécutés : ne les renvoyez pas.'
              console: https://settled.example/console/doubt?connector=DAKAR
              runbook: docs/operate/runbook.md#bank-silent
              runbook_url: https://settled.example/manual/operate/runbook.html#bank-silent

  - name: Orders of a held bank wait without an alert, until the hold seems forgotten
    interval: 1m
    input_series:
      - {series: 'settled_waiting_for_rail{job="settled",rail="DAKAR"}', values: '88+0x300'}
      - {series: 'settled_held{job="settled",rail="DAKAR"}', values: '1+0x300'}
      - {series: 'up{job="settled"}', values: '1+0x300'}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2h, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5h
        exp_samples: [{labels: '{alertname="SettledHoldForgotten"}', value: 1}]

  - name: A bank is slow, then gives no clear answers, then is full
    interval: 1m
    input_series:
      - {series: 'molam_bank_connector_latency_seconds{job="settled",connector="LOME",quantile="0.95"}', values: '8+0x60'}
      - {series: 'molam_bank_connector_requests_total{job="settled",connector="LOME",operation="send",status="completed"}', values: '0+60x60'}
      - {series: 'molam_bank_connector_failures_total{job="settled",connector="LOME",error_code="http_502"}', values: '0+0x20 0+30x40'}
      - {series: 'settled_room{job="settled",rail="LOME"}', values: '500+0x40 0+0x20'}
      - {series: 'settled_breaker_trips_total{job="settled",connector="LOME"}', values: '0+1x60'}
      - {series: 'up{job="settled"}', values: '1+0x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="SettledBankSlow"}', value: 1}
          - {labels: '{alertname="SettledBreakerTrips"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="SettledBankSlow"}', value: 1}
          - {labels: '{alertname="SettledBankFails"}', value: 1}
          - {labels: '{alertname="SettledRailFull"}', value: 1}
          - {labels: '{alertname="SettledBreakerTrips"}', value: 1}

  - name: A float will run dry, and is filled
    interval: 1m
    input_series:
      - {series: 'settled_liquidity_to_add{job="settled",bank="MTN-CI",currency="XOF"}', values: '500000+0x5 0+0x5'}
      - {series: 'up{job="settled"}', values: '1+0x12'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="SettledRunsDry"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: []

  - name: The books are wrong
    interval: 1m
    input_series:
      - {series: 'settled_sends_stopped{job="settled"}', values: '0 1+0x30'}
      - {series: 'settled_invariant_violations{job="settled",name="balance"}', values: '0 2+0x30'}
      - {series: 'up{job="settled"}', values: '1+0x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="SettledSendsStopped"}', value: 1}
          - {labels: '{alertname="SettledBooksWrong"}', value: 1}

  - name: The books are not checked any more, and a check of large books takes its time
    interval: 1m
    input_series:
      - {series: 'settled_books_checked_timestamp_seconds{job="settled",instance="small"}', values: '60+0x60'}
      - {series: 'settled_books_check_seconds{job="settled",instance="small"}', values: '0.1+0x60'}
      - {series: 'settled_books_checked_timestamp_seconds{job="settled",instance="large"}', values: '60+0x60'}
      - {series: 'settled_books_check_seconds{job="settled",instance="large"}', values: '300+0x60'}
      - {series: 'up{job="settled"}', values: '1+0x60'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="SettledBooksNotChecked",instance="small"}', value: 1}]

  - name: settled is away for three minutes, and the month's target is at risk
    interval: 1m
    input_series:
      - {series: 'up{job="settled",instance="a"}', values: '1+0x100 0 0 0 1+0x60'}
      - {series: 'settled_ready{job="settled",instance="a"}', values: '1+0x100 _ _ _ 1+0x60'}
      - {series: 'settled_database_up{job="settled",instance="a"}', values: '1+0x100 _ _ _ 1+0x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 103m
        exp_samples:
          - {labels: '{alertname="SettledDown"}', value: 1}
          - {labels: '{alertname="SettledUptimeFast"}', value: 1}
          - {labels: '{alertname="SettledUptimeSlow"}', value: 1}
      - {expr: 'ALERTS{alertname="SettledUptimeFast",alertstate="firing"}', eval_time: 110m, exp_samples: []}

  - name: Prometheus does not know settled at all
    interval: 1m
    input_series:
      - {series: 'up{job="another"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{alertname="SettledDown"}', value: 1}]

  - name: The database is away, and settled is not ready after its restart
    interval: 1m
    input_series:
      - {series: 'settled_database_up{job="settled"}', values: '1 0+0x20'}
      - {series: 'settled_ready{job="settled"}', values: '0+0x20'}
      - {series: 'up{job="settled"}', values: '1+0x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing",alertname!~"SettledUptime.*"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="SettledDatabaseAway"}', value: 1}
          - {labels: '{alertname="SettledNotReady"}', value: 1}

  - name: The disk fills, first slowly
    interval: 10m
    input_series:
      - {series: 'settled_disk_free_bytes{job="settled"}', values: '100-1x100'}
      - {series: 'settled_disk_size_bytes{job="settled"}', values: '200+0x100'}
      - {series: 'up{job="settled"}', values: '1+0x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8h
        exp_samples: [{labels: '{alertname="SettledDiskFilling"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16h
        exp_samples:
          - {labels: '{alertname="SettledDiskFilling"}', value: 1}
          - {labels: '{alertname="SettledDiskFull"}', value: 1}

  - name: The certificate ends, in 14 days and in two days
    interval: 1m
    input_series:
      - {series: 'settled_certificate_expiry_timestamp_seconds{job="settled"}', values: '1210200+0x20 172800+0x10'}
      - {series: 'up{job="settled"}', values: '1+0x31'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{alertname="SettledCertificateEnds"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="SettledCertificateEnds"}', value: 1}
          - {labels: '{alertname="SettledCertificateEndsNow"}', value: 1}

  - name: The secrets of a connector grow old, and Vault is sealed for a minute and then for long
    interval: 1m
    input_series:
      - {series: 'settled_secret_age_seconds{job="settled",connector="b",setting="secret"}', values: '7775400+60x20'}
      - {series: 'settled_connector_certificate_expiry_timestamp_seconds{job="settled",connector="b"}', values: '1210200+0x20'}
      - {series: 'settled_secrets_readable{job="settled"}', values: '1+0x3 0 0 1 0+0x13'}
      - {series: 'settled_connectors_not_set_up{job="settled"}', values: '0+0x6 1+0x13'}
      - {series: 'settled_job_failing{job="settled",name="archive"}', values: '0+0x6 1+0x13'}
      - {series: 'settled_nats_failing{job="settled"}', values: '0+0x6 1+0x13'}
      - {series: 'up{job="settled"}', values: '1+0x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="SettledSecretOld"}', value: 1}
          - {labels: '{alertname="SettledConnectorCertificateEnds"}', value: 1}
          - {labels: '{alertname="SettledSecretsUnreadable"}', value: 1}
          - {labels: '{alertname="SettledConnectorNotSetUp"}', value: 1}
          - {labels: '{alertname="SettledHistoryFailing"}', value: 1}
          - {labels: '{alertname="SettledNatsFailing"}', value: 1}

  - name: Too much work, and parts that fail
    interval: 1m
    input_series:
      - {series: 'settled_commit_seconds_bucket{job="settled",le="0.25"}', values: '0+1x30'}
      - {series: 'settled_commit_seconds_bucket{job="settled",le="1"}', values: '0+50x30'}
      - {series: 'settled_commit_seconds_bucket{job="settled",le="+Inf"}', values: '0+50x30'}
      - {series: 'settled_shed_total{job="settled"}', values: '0+30x30'}
      - {series: 'settled_waiting{job="settled"}', values: '90000+0x30'}
      - {series: 'settled_restarts_total{job="settled",actor="reader"}', values: '0+1x30'}
      - {series: 'process_start_time_seconds{job="settled"}', values: '1 1 300 300 600 900+0x25'}
      - {series: 'up{job="settled"}', values: '1+0x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="SettledCommitsSlow"}', value: 1}
          - {labels: '{alertname="SettledOverloaded"}', value: 1}
          - {labels: '{alertname="SettledOrdersWait"}', value: 1}
          - {labels: '{alertname="SettledPartRestarts"}', value: 1}
          - {labels: '{alertname="SettledRestarts"}', value: 1}

  - name: One operator refuses most payments, and our money at another one runs out
    interval: 1m
    input_series:
      - {series: 'settled_payments_total{job="settled",operator="AT-GH",state="FAILED"}', values: '0+9x30'}
      - {series: 'settled_payments_total{job="settled",operator="AT-GH",state="CONFIRMED"}', values: '0+1x30'}
      - {series: 'settled_payments_total{job="settled",operator="MTN-GH",state="FAILED"}', values: '0+9x30'}
      - {series: 'settled_payments_total{job="settled",operator="MTN-GH",state="CONFIRMED"}', values: '0+90x30'}
      - {series: 'nostro_balance{job="settled",bank="MTN-GH",currency="GHS"}', values: '9000-100x30'}
      - {series: 'nostro_balance{job="settled",bank="AT-GH",currency="GHS"}', values: '9000-1x30'}
      - {series: 'up{job="settled"}', values: '1+0x30'}
    promql_expr_test:
      - expr: count by (alertname, operator, bank) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="SettledOperatorRefuses",operator="AT-GH"}', value: 1}
          - {labels: '{alertname="SettledFloatRunsOut",bank="MTN-GH"}', value: 1}

  - name: Breaks about money call a person until they are closed, and other breaks do not
    interval: 1m
    input_series:
      - {series: 'settled_open_breaks{job="settled",kind="stuck_in_transit"}', values: '1+0x10 0+0x10'}
      - {series: 'settled_open_breaks{job="settled",kind="late_success"}', values: '0+0x21'}
      - {series: 'settled_open_breaks{job="settled",kind="failure_ahead"}', values: '3+0x21'}
      - {series: 'up{job="settled"}', values: '1+0x21'}
    promql_expr_test:
      - expr: count by (alertname, kind) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="SettledMoneyNeedsPeople",kind="stuck_in_transit"}', value: 1}
      - expr: count by (alertname, kind) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: More than one line in a hundred is not matched
    interval: 1m
    input_series:
      - {series: 'settled_statement_unmatched_ratio{job="settled",bank_profile="DAKRSNDA"}', values: '0.011+0x20'}
      - {series: 'settled_statement_unmatched_ratio{job="settled",bank_profile="MTN-GH"}', values: '0.01+0x20'}
      - {series: 'up{job="settled"}', values: '1+0x20'}
    promql_expr_test:
      - expr: count by (alertname, bank_profile) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="SettledStatementsUnmatched",bank_profile="DAKRSNDA"}', value: 1}

  - name: A cluster loses one node, then the second, then its owner
    interval: 1m
    input_series:
      - {series: 'up{job="settled",instance="a"}', values: '1+0x40'}
      - {series: 'up{job="settled",instance="b"}', values: '0+0x40'}
      - {series: 'settled_ready{job="settled",instance="a"}', values: '1+0x40'}
      - {series: 'settled_database_up{job="settled",instance="a"}', values: '1+0x40'}
      - {series: 'settled_cluster_owner{job="settled",instance="a"}', values: '1+0x30 0+0x9'}
      - {series: 'settled_cluster_standbys{job="settled",instance="a"}', values: '1+0x15 0+0x24'}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="SettledNodeUnfit",severity="ticket"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing",severity="page"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="SettledNoStandby"}', value: 1}
      - expr: count by (severity) (ALERTS{alertstate="firing",alertname="SettledNoOwner"})
        eval_time: 32m
        exp_samples:
          - {labels: '{severity="page"}', value: 1}

  - name: A replica falls behind and is lost, while the certificate of a node ends
    interval: 1m
    input_series:
      - {series: 'up{job="settled"}', values: '1+0x20'}
      - {series: 'settled_cluster_replication_lag_seconds{job="settled"}', values: '45+0x10 0+0x9'}
      - {series: 'settled_cluster_lacks_replica{job="settled"}', values: '0+0x10 1+0x9'}
      - {series: 'settled_cluster_certificate_expiry_timestamp_seconds{job="settled"}', values: '9000000+0x10 90000+0x9'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="SettledReplicationLag"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="SettledNoReplica"}', value: 1}
          - {labels: '{alertname="SettledNodeCertificateEnds"}', value: 1}

  - name: A large break pages, lesser concerns become tickets, and a kind with its own alert raises only that
    interval: 1m
    input_series:
      - {series: 'up{job="settled"}', values: '1+0x300'}
      - {series: 'settled_concerns{kind="grave_break",severity="page"}', values: '1+0x10 0+0x289'}
      - {series: 'settled_concerns{kind="database",severity="page"}', values: '1+0x300'}
      - {series: 'settled_concerns{kind="hub",severity="attention"}', values: '1+0x300'}
      - {series: 'settled_concerns{kind="no_backup",severity="notice"}', values: '1+0x300'}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="SettledConcernPages",severity="page"}', value: 1}
          - {labels: '{alertname="SettledDatabaseAway",severity="page"}', value: 1}
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 250m
        exp_samples:
          - {labels: '{alertname="SettledConcernWaits",severity="ticket"}', value: 1}
          - {labels: '{alertname="SettledConcernLasts",severity="ticket"}', value: 1}
          - {labels: '{alertname="SettledDatabaseAway",severity="page"}', value: 1}
