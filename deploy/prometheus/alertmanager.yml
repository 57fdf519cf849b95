# Routes the alerts of alerts.yml: "page" wakes the person on call, all else goes to a list of tickets.
route:
  receiver: tickets
  group_by: [alertname, job]
  routes:
    - matchers: [severity = page]
      receiver: pager
      group_wait: 10s
      repeat_interval: 30m

# One fault pages once: its consequences are silent while it lasts.
inhibit_rules:
  - source_matchers: ['alertname =~ "SettledDown|SettledDatabaseAway|SettledNoOwner|SettledNoReplica"']
    target_matchers: ['alertname =~ "SettledUptimeFast|SettledBooksNotChecked|SettledNoStandby|SettledNotReady"']
    equal: [job]
  - source_matchers: [alertname = SettledBooksWrong]
    target_matchers: [alertname = SettledSendsStopped]
    equal: [job]

receivers:
  - name: pager
    pagerduty_configs:
      - routing_key_file: /etc/alertmanager/pager_key
        description: "{{ (index .Alerts 0).Annotations.summary }}"
        client_url: "{{ (index .Alerts 0).Annotations.console }}"
  - name: tickets
    webhook_configs:
      - url: https://tickets.example/alerts
