# Alerts of settled, for Prometheus 2.42 and later. docs/operate/monitoring.md, "Alerts", says how to install them.
#
# severity: "page" wakes a person. "ticket" waits until the morning.
#
# Each alert has these annotations:
#   summary, summary_fr   what is wrong, in English and in French
#   console               the view of the console that shows it. The external label `settled_url` is its address
#   runbook               what to do. docs/fr/runbook.md has the same sections in French
#   runbook_url           the same section in the manual that the server has
#
# `promtool test rules alerts_test.yml` tests them. tests/tree/monitoring_test.cpp checks that each metric, view and
# section exists.
groups:
  # The kinds that are left out have an alert of their own below, so that one fault pages once.
  - name: settled-concerns
    rules:
      - alert: SettledConcernPages
        expr: settled_concerns{severity="page",kind!~"not_ready|database|sends_stopped|disk|secrets|no_standby|stuck_money"} > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "A person is needed at once: {{ $labels.kind }}. settlectl status has the cause and the remedy."
          summary_fr: "Il faut quelqu'un immédiatement : {{ $labels.kind }}. settlectl status donne la cause et le remède."
          console: "{{ $externalLabels.settled_url }}/console/todo"
          runbook: docs/operate/runbook.md#first
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#first"

      - alert: SettledConcernWaits
        expr: settled_concerns{severity="attention",kind!~"connector|in_doubt"} > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "This has waited for a person for an hour: {{ $labels.kind }}. settlectl status has the cause and the remedy."
          summary_fr: "Ceci attend quelqu'un depuis une heure : {{ $labels.kind }}. settlectl status donne la cause et le remède."
          console: "{{ $externalLabels.settled_url }}/console/todo"
          runbook: docs/operate/runbook.md#first
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#first"

      - alert: SettledConcernLasts
        expr: settled_concerns{severity="notice",kind!~"renewal|delivery"} > 0
        for: 4h
        labels: {severity: ticket}
        annotations:
          summary: "This has lasted for four hours: {{ $labels.kind }}. settlectl status has the cause and the remedy."
          summary_fr: "Ceci dure depuis quatre heures : {{ $labels.kind }}. settlectl status donne la cause et le remède."
          console: "{{ $externalLabels.settled_url }}/console/todo"
          runbook: docs/operate/runbook.md#first
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#first"

  - name: settled-money
    rules:
      - alert: SettledSendsStopped
        expr: settled_sends_stopped == 1
        labels: {severity: page}
        annotations:
          summary: No payment is sent. The books are not right, or they could not be checked.
          summary_fr: Aucun paiement ne part. Les comptes ne sont pas justes, ou n'ont pas pu être vérifiés.
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#books
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#books"

      - alert: SettledBooksWrong
        expr: settled_invariant_violations > 0
        labels: {severity: page}
        annotations:
          summary: "The books break the rule {{ $labels.name }}, {{ $value }} times. No payment is sent."
          summary_fr: "Les comptes enfreignent la règle {{ $labels.name }}, {{ $value }} fois. Aucun paiement ne part."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#books
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#books"

      # A check of large books takes long, and the next one then comes later.
      - alert: SettledBooksNotChecked
        expr: time() - (settled_books_checked_timestamp_seconds > 0) > 600 + 60 * settled_books_check_seconds
        labels: {severity: page}
        annotations:
          summary: "The books were last checked {{ $value | humanizeDuration }} ago."
          summary_fr: "La dernière vérification des comptes date de {{ $value | humanizeDuration }}."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#books
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#books"

      - alert: SettledMoneyInDoubt
        expr: settled_unknown > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} payments over {{ $labels.rail }} are in doubt. The bank may have made them: do not send them again."
          summary_fr: "{{ $value }} paiements via {{ $labels.rail }} sont en doute. La banque les a peut-être exécutés : ne les renvoyez pas."
          console: "{{ $externalLabels.settled_url }}/console/doubt?connector={{ $labels.rail }}"
          runbook: docs/operate/runbook.md#bank-silent
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-silent"

      # Below settlement.unknown_limit_s, which is 3,600 s by default.
      - alert: SettledDoubtNeedsPeople
        expr: settled_unknown_oldest_seconds > 2700
        labels: {severity: page}
        annotations:
          summary: "A payment has been in doubt for {{ $value | humanizeDuration }}. After one hour, your staff must resolve it, with dual approval."
          summary_fr: "Un paiement est en doute depuis {{ $value | humanizeDuration }}. Après une heure, il faut le trancher, en double validation."
          console: "{{ $externalLabels.settled_url }}/console/doubt"
          runbook: docs/operate/runbook.md#bank-silent
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-silent"

      - alert: SettledMoneyNeedsPeople
        expr: settled_open_breaks{kind=~"stuck_in_transit|late_success|late_refusal|contradiction|no_verdict|payer_owes|not_arrived"} > 0
        labels: {severity: page}
        annotations:
          summary: "Open breaks of the kind {{ $labels.kind }}: {{ $value }}. Money is stuck, or the books and a bank disagree."
          summary_fr: "Écarts ouverts de la sorte {{ $labels.kind }} : {{ $value }}. De l'argent est bloqué, ou les comptes et une banque ne sont pas d'accord."
          console: "{{ $externalLabels.settled_url }}/console/breaks"
          runbook: docs/operate/runbook.md#breaks
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#breaks"

      - alert: SettledStatementsUnmatched
        expr: settled_statement_unmatched_ratio > 0.01
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the lines of the statements of {{ $labels.bank_profile }} match nothing in our books."
          summary_fr: "{{ $value | humanizePercentage }} des lignes des relevés de {{ $labels.bank_profile }} ne correspondent à rien dans nos livres."
          console: "{{ $externalLabels.settled_url }}/console/statements"
          runbook: docs/operate/runbook.md#statements
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#statements"

      - alert: SettledPaymentsWillFail
        expr: increase(settled_failures_ahead_total[10m]) > 0
        labels: {severity: page}
        annotations:
          summary: "Payments will fail soon unless {{ $labels.rail }} takes them. They have not been sent."
          summary_fr: "Des paiements vont bientôt échouer si {{ $labels.rail }} ne les prend pas. Ils ne sont pas partis."
          console: "{{ $externalLabels.settled_url }}/console/waiting?connector={{ $labels.rail }}"
          runbook: docs/operate/runbook.md#bank-silent
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-silent"

      - alert: SettledPaymentsWait
        expr: settled_waiting_for_rail > 0 unless settled_held == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} payments have waited for {{ $labels.rail }} for 15 minutes. Their money is reserved."
          summary_fr: "{{ $value }} paiements attendent {{ $labels.rail }} depuis 15 minutes. Leur argent est réservé."
          console: "{{ $externalLabels.settled_url }}/console/waiting?connector={{ $labels.rail }}"
          runbook: docs/operate/runbook.md#bank-slow
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-slow"

      # Orders without reserved money. The limit is settlement.max_waiting, which is 100,000 by default.
      - alert: SettledOrdersWait
        expr: settled_waiting > 80000
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} orders wait for a window, for funds or for a person. From 100,000 on, orders are refused."
          summary_fr: "{{ $value }} ordres attendent une session, des fonds ou une personne. À partir de 100 000, les ordres sont refusés."
          console: "{{ $externalLabels.settled_url }}/console/waiting"
          runbook: docs/operate/runbook.md#tuning
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#tuning"

  - name: settled-banks
    rules:
      # 1 is a bank that has begun to answer again. Only payments end that state, so it counts only while some wait.
      - alert: SettledBankSilent
        expr: >
          settled_breaker_state == 2
          or settled_breaker_state == 1
            and on (instance, connector) label_replace(settled_waiting_for_rail > 0, "connector", "$1", "rail", "(.*)")
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.connector }} does not answer. Payments to it are paused, and their money stays reserved."
          summary_fr: "{{ $labels.connector }} ne répond pas. Ses paiements sont suspendus, et leur argent reste réservé."
          console: "{{ $externalLabels.settled_url }}/console/banks/{{ $labels.connector }}"
          runbook: docs/operate/runbook.md#bank-silent
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-silent"

      # The target is fewer than 5 a day.
      - alert: SettledBreakerTrips
        expr: increase(settled_breaker_trips_total[1d]) >= 5
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.connector }} stopped answering {{ $value | printf \"%.0f\" }} times in 24 hours."
          summary_fr: "{{ $labels.connector }} a cessé de répondre {{ $value | printf \"%.0f\" }} fois en 24 heures."
          console: "{{ $externalLabels.settled_url }}/console/banks/{{ $labels.connector }}"
          runbook: docs/operate/runbook.md#bank-slow
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-slow"

      - alert: SettledRunsDry
        expr: settled_liquidity_to_add > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Our account at {{ $labels.bank }} will run dry. Add {{ $value | humanize }} {{ $labels.currency }} within two hours."
          summary_fr: "Notre compte chez {{ $labels.bank }} va être à sec. Ajoutez {{ $value | humanize }} {{ $labels.currency }} dans les deux heures."
          console: "{{ $externalLabels.settled_url }}/console/liquidity"
          runbook: docs/operate/runbook.md#runs-dry
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#runs-dry"

      - alert: SettledBankSlow
        expr: molam_bank_connector_latency_seconds{quantile="0.95"} > 5
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.connector }} needs more than {{ $value | humanizeDuration }} for 5 of 100 answers."
          summary_fr: "{{ $labels.connector }} met plus de {{ $value | humanizeDuration }} pour 5 réponses sur 100."
          console: "{{ $externalLabels.settled_url }}/console/banks/{{ $labels.connector }}"
          runbook: docs/operate/runbook.md#bank-slow
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-slow"

      - alert: SettledBankFails
        expr: >
          sum by (instance, connector) (rate(molam_bank_connector_failures_total[10m]))
          / sum by (instance, connector) (rate(molam_bank_connector_requests_total[10m])) > 0.2
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.connector }} get no clear answer."
          summary_fr: "{{ $value | humanizePercentage }} des appels à {{ $labels.connector }} n'ont pas de réponse claire."
          console: "{{ $externalLabels.settled_url }}/console/banks/{{ $labels.connector }}"
          runbook: docs/operate/runbook.md#bank-wrong
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-wrong"

      - alert: SettledRailFull
        expr: settled_room == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.rail }} has too many payments on their way. New orders for it are refused."
          summary_fr: "{{ $labels.rail }} a trop de paiements en route. Ses nouveaux ordres sont refusés."
          console: "{{ $externalLabels.settled_url }}/console/banks/{{ $labels.rail }}"
          runbook: docs/operate/runbook.md#bank-slow
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-slow"

      - alert: SettledOperatorRefuses
        expr: |
          sum by (operator) (increase(settled_payments_total{state=~"FAILED|EXPIRED"}[15m])) > 20
          and sum by (operator) (rate(settled_payments_total{state=~"FAILED|EXPIRED"}[15m]))
            / sum by (operator) (rate(settled_payments_total[15m])) > 0.5
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "More than half of the payments over {{ $labels.operator }} fail."
          summary_fr: "Plus de la moitié des paiements via {{ $labels.operator }} échouent."
          console: "{{ $externalLabels.settled_url }}/console/wallets"
          runbook: docs/operate/runbook.md#bank-wrong
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-wrong"

      - alert: SettledFloatRunsOut
        expr: predict_linear(nostro_balance{bank=~".+-.+"}[1h], 2 * 3600) < 0
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "At this rate, our {{ $labels.currency }} at {{ $labels.bank }} are used up within two hours. Send money there."
          summary_fr: "À ce rythme, nos {{ $labels.currency }} chez {{ $labels.bank }} seront épuisés d'ici deux heures. Approvisionnez ce compte."
          console: "{{ $externalLabels.settled_url }}/console/wallets"
          runbook: docs/operate/runbook.md#runs-dry
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#runs-dry"

      - alert: SettledHoldForgotten
        expr: settled_held == 1
        for: 4h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.rail }} has been paused for 4 hours. Its payments wait until you release it."
          summary_fr: "{{ $labels.rail }} est bloqué par des personnes depuis 4 heures. Ses paiements attendent le déblocage."
          console: "{{ $externalLabels.settled_url }}/console/banks/{{ $labels.rail }}"
          runbook: docs/operate/runbook.md#bank-silent
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#bank-silent"

  - name: settled-service
    rules:
      - alert: SettledDown
        expr: (up{job="settled"} == 0 unless on (job) settled_cluster_owner == 1) or absent(up{job="settled"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: settled does not answer. No order is taken, and no payment is sent.
          summary_fr: settled ne répond pas. Aucun ordre n'est pris, et aucun paiement ne part.
          console: "{{ $externalLabels.settled_url }}/console"
          runbook: docs/operate/runbook.md#down
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#down"

      - alert: SettledNotReady
        expr: settled_ready == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: settled has started, but it still asks the banks about payments from before. It takes no orders yet.
          summary_fr: settled a démarré, mais il interroge encore les banques sur des paiements d'avant. Il ne prend pas encore d'ordres.
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#down
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#down"

      - alert: SettledDatabaseAway
        expr: settled_database_up == 0 or max without (kind, severity) (settled_concerns{kind="database"}) > 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: The database does not answer. Orders wait, and after 10 s they are refused.
          summary_fr: La base de données ne répond pas. Les ordres attendent, et après 10 s ils sont refusés.
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#database
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#database"

      - alert: SettledDiskFull
        expr: settled_disk_free_bytes / settled_disk_size_bytes < 0.05
        labels: {severity: page}
        annotations:
          summary: "The disk with the data folder has {{ $value | humanizePercentage }} left. Without room, no order can be recorded."
          summary_fr: "Il reste {{ $value | humanizePercentage }} du disque des données. Sans place, aucun ordre ne peut être enregistré."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#disk
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#disk"

      - alert: SettledDiskFilling
        expr: predict_linear(settled_disk_free_bytes[6h], 86400) < 0 or settled_disk_free_bytes / settled_disk_size_bytes < 0.15
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: The disk with the data folder has little room left, or at this rate it will be full within a day.
          summary_fr: Il reste peu de place sur le disque des données, ou à ce rythme il sera plein en moins d'un jour.
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#disk
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#disk"

      - alert: SettledCertificateEnds
        expr: settled_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: The certificate of the port ends within 14 days. Renew it.
          summary_fr: Le certificat du port expire dans moins de 14 jours. Renouvelez-le.
          console: "{{ $externalLabels.settled_url }}/console"
          runbook: docs/operate/runbook.md#secrets
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#secrets"

      - alert: SettledCertificateEndsNow
        expr: settled_certificate_expiry_timestamp_seconds - time() < 2 * 86400
        labels: {severity: page}
        annotations:
          summary: The certificate of the port ends within two days. After that, no client can connect.
          summary_fr: Le certificat du port expire dans moins de deux jours. Ensuite, aucun client ne pourra se connecter.
          console: "{{ $externalLabels.settled_url }}/console"
          runbook: docs/operate/runbook.md#secrets
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#secrets"

      - alert: SettledSecretOld
        expr: settled_secret_age_seconds >= 90 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.connector }}: {{ $labels.setting }} is 90 days old. Rotate it."
          summary_fr: "{{ $labels.connector }} : {{ $labels.setting }} a 90 jours. Changez-le."
          console: "{{ $externalLabels.settled_url }}/console/connectors"
          runbook: docs/operate/runbook.md#secrets
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#secrets"

      - alert: SettledConnectorCertificateEnds
        expr: settled_connector_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.connector }}: {{ $labels.setting }} ends within 14 days. Renew it."
          summary_fr: "{{ $labels.connector }} : {{ $labels.setting }} expire dans moins de 14 jours. Renouvelez-le."
          console: "{{ $externalLabels.settled_url }}/console/connectors"
          runbook: docs/operate/runbook.md#secrets
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#secrets"

      - alert: SettledSecretsUnreadable
        expr: settled_secrets_readable == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A secret cannot be read. Payments go on only while its copy in memory is valid."
          summary_fr: "Un secret est illisible. Les paiements ne continuent que tant que sa copie en mémoire est valable."
          console: "{{ $externalLabels.settled_url }}/console/connectors"
          runbook: docs/operate/runbook.md#secrets
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#secrets"

      - alert: SettledHistoryFailing
        expr: settled_job_failing{name=~"history|archive"} == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The job {{ $labels.name }} fails. A seal or a file of the archive may have been changed."
          summary_fr: "La tâche {{ $labels.name }} échoue. Un sceau ou un fichier d'archive a peut-être été modifié."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#history
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#history"

      - alert: SettledNatsFailing
        expr: settled_nats_failing == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Events do not reach NATS. They wait, and payments go on."
          summary_fr: "Les événements n'arrivent pas à NATS. Ils attendent, et les paiements continuent."
          console: "{{ $externalLabels.settled_url }}/console/connectors"
          runbook: docs/operate/runbook.md#nats
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#nats"

      - alert: SettledConnectorNotSetUp
        expr: settled_connectors_not_set_up > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A connector cannot use its newest settings or secrets."
          summary_fr: "Un connecteur ne peut pas utiliser ses derniers réglages ou secrets."
          console: "{{ $externalLabels.settled_url }}/console/connectors"
          runbook: docs/operate/runbook.md#secrets
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#secrets"

      - alert: SettledCommitsSlow
        expr: histogram_quantile(0.95, sum by (instance, le) (rate(settled_commit_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The database needs {{ $value | humanizeDuration }} to record orders. Normal is less than 20 ms."
          summary_fr: "La base de données met {{ $value | humanizeDuration }} pour enregistrer des ordres. La normale est moins de 20 ms."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#tuning
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#tuning"

      - alert: SettledOverloaded
        expr: rate(settled_shed_total[5m]) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | printf \"%.1f\" }} requests a second are refused for lack of room (503). Clients must send them again."
          summary_fr: "{{ $value | printf \"%.1f\" }} requêtes par seconde sont refusées faute de place (503). Les clients doivent les renvoyer."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#tuning
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#tuning"

      - alert: SettledPartRestarts
        expr: increase(settled_restarts_total[15m]) > 3
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.actor }} has failed {{ $value | printf \"%.0f\" }} times in 15 minutes, and was started again."
          summary_fr: "{{ $labels.actor }} a échoué {{ $value | printf \"%.0f\" }} fois en 15 minutes, et a été relancé."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#down
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#down"

      - alert: SettledRestarts
        expr: changes(process_start_time_seconds{job="settled"}[1h]) > 2
        labels: {severity: page}
        annotations:
          summary: "settled has started {{ $value }} times within an hour."
          summary_fr: "settled a démarré {{ $value }} fois en une heure."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#down
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#down"

  # The target: settled takes orders for 99.9 % of the time, which allows 43 minutes a month without it.
  - name: settled-uptime
    rules:
      # A cluster is available as long as its owner is.
      - record: settled:available
        expr: >
          (up{job="settled"} ^ 0 and on (job) (settled_cluster_owner == 1 and settled_ready == 1 and settled_database_up == 1))
          or (up{job="settled"} unless on (instance) (settled_ready == 0 or settled_database_up == 0 or settled_cluster_owner))
          or up{job="settled"} * 0

      # At this rate, the 43 minutes are over in two days.
      - alert: SettledUptimeFast
        expr: 1 - avg_over_time(settled:available[1h]) > 0.0144 and 1 - avg_over_time(settled:available[5m]) > 0.0144
        labels: {severity: page}
        annotations:
          summary: "settled was away for {{ $value | humanizePercentage }} of the last hour. The target is 0.1 % of a month."
          summary_fr: "settled était absent pendant {{ $value | humanizePercentage }} de la dernière heure. L'objectif est 0,1 % d'un mois."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#down
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#down"

      # At this rate, they are over in ten days.
      - alert: SettledUptimeSlow
        expr: 1 - avg_over_time(settled:available[1d]) > 0.003 and 1 - avg_over_time(settled:available[2h]) > 0.003
        labels: {severity: ticket}
        annotations:
          summary: "settled was away for {{ $value | humanizePercentage }} of the last 24 hours. The target is 0.1 % of a month."
          summary_fr: "settled était absent pendant {{ $value | humanizePercentage }} des dernières 24 heures. L'objectif est 0,1 % d'un mois."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#down
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#down"

  - name: settled-cluster
    rules:
      # For deploy/k8s/base/hpa.yaml. A node makes one list at a time, so this grows with the age of its queue.
      - record: settled:list_seconds
        expr: >
          histogram_quantile(0.9, sum without (route, status) (rate(
            settled_http_request_duration_seconds_bucket{method="GET",route=~"/api/v1/(settlements|payments|transfers|find)"}[5m]))) >= 0
          or on (instance) settled_cluster_owner * 0

      - alert: SettledNoOwner
        expr: max by (job) (settled_cluster_owner) == 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: No node owns the ledger. No order is taken, and no payment is sent.
          summary_fr: Aucun nœud ne détient le grand livre. Aucun ordre n'est pris, et aucun paiement ne part.
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#cluster
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#cluster"

      - alert: SettledNoStandby
        expr: max by (job) (settled_cluster_standbys and settled_cluster_owner == 1) == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: No node could take over if the owner is lost.
          summary_fr: Aucun nœud ne pourrait prendre le relais si le propriétaire est perdu.
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#cluster
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#cluster"

      - alert: SettledNodeUnfit
        expr: >
          (up{job="settled"} == 0 or settled_cluster_node_trouble == 1 or settled_cluster_reaches_owner == 0)
          and on (job) settled_cluster_owner == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The node {{ $labels.instance }} is away, cut off, or not fit to take over."
          summary_fr: "Le nœud {{ $labels.instance }} est absent, isolé, ou inapte à prendre le relais."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#cluster
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#cluster"

      - alert: SettledNoReplica
        expr: max by (job) (settled_cluster_lacks_replica) == 1
        for: 30s
        labels: {severity: page}
        annotations:
          summary: PostgreSQL has no standby. No order is acknowledged until it has one.
          summary_fr: PostgreSQL n'a pas de réplique. Aucun ordre n'est acquitté tant qu'il n'en a pas.
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#cluster
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#cluster"

      - alert: SettledReplicationLag
        expr: max by (job) (settled_cluster_replication_lag_seconds) > 30
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A standby of PostgreSQL is {{ $value | humanizeDuration }} behind. A failover would wait for it."
          summary_fr: "Une réplique de PostgreSQL a {{ $value | humanizeDuration }} de retard. Une bascule devrait l'attendre."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#cluster
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#cluster"

      - alert: SettledNodeCertificateEnds
        expr: (settled_cluster_certificate_expiry_timestamp_seconds > 0) - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "The certificate that {{ $labels.instance }} shows to other nodes ends within 14 days. Renew it."
          summary_fr: "Le certificat que {{ $labels.instance }} montre aux autres nœuds expire sous 14 jours. Renouvelez-le."
          console: "{{ $externalLabels.settled_url }}/console/books"
          runbook: docs/operate/runbook.md#cluster
          runbook_url: "{{ $externalLabels.settled_url }}/manual/operate/runbook.html#cluster"
