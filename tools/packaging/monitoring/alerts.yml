# Alert rules of Prometheus for one cluster.
groups:
  - name: meseta
    rules:
      - alert: MesetaNoLeader
        expr: absent(meseta_master_elected == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No master is the leader"
          description: "Tasks run on, but none can start. Read the logs of the masters."

      - alert: MesetaSeveralLeaders
        expr: sum(meseta_master_elected) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Several masters are leaders"
          description: "Check that all masters use the same --store, or the same work folder."

      - alert: MesetaLeaderChangesOften
        expr: sum(changes(meseta_master_elected[15m])) > 4
        labels: {severity: warning}
        annotations:
          summary: "The leader changes often"
          description: "Check ZooKeeper or etcd, or the file system of the work folder."

      - alert: MesetaLeaderUnknown
        expr: meseta_master_leader_known == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} knows no leader"
          description: "It cannot redirect clients. Its page /readyz says why."

      - alert: MesetaStoreUnavailable
        expr: meseta_master_store_available == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot use ZooKeeper or etcd"
          description: "It cannot lead. Look for store_unavailable in its log."

      - alert: MesetaStoreFilling
        expr: meseta_master_store_bytes / meseta_master_store_quota_bytes > 0.7
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The etcd of {{ $labels.instance }} has used {{ $value | humanizePercentage }} of its quota"
          description: "At the quota no master can lead. Compact and defragment it, or raise --quota-backend-bytes."

      - alert: MesetaStoreNotCompacted
        expr: meseta_master_store_uncompacted_revisions > 10000 and meseta_master_uptime_seconds > 3 * 3600
        labels: {severity: warning}
        annotations:
          summary: "The etcd of {{ $labels.instance }} has never been compacted"
          description: "It will fill up. Start it with --auto-compaction-retention 1h."

      - alert: MesetaStoreNotPurged
        expr: meseta_master_store_log_bytes > 2 * 1024 ^ 3
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The ZooKeeper of {{ $labels.instance }} keeps {{ $value | humanize1024 }}B of logs"
          description: "It will fill its disk. Add autopurge.purgeInterval=1 to its zoo.cfg."

      - alert: MesetaSlowTunnel
        expr: meseta_agent_slow_tunnel == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The private network of {{ $labels.instance }} uses wireguard-go, which is slow"
          description: "Use a kernel with WireGuard, or, on a trusted network, use --private-network-tunnel vxlan."

      - alert: MesetaNamespaceProblem
        expr: meseta_master_namespaces_with_problems > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} namespaces have a problem"
          description: "`meseta doctor` names them."

      - alert: MesetaBackupOld
        expr: time() - meseta_backup_timestamp_seconds > 3 * 3600
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has made no backup for three hours"
          description: "Look for upkeep_failed in its log."

      - alert: MesetaSecretsKeysDiffer
        expr: max(meseta_master_secrets_key_id) - min(meseta_master_secrets_key_id) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The masters have different keys for secrets"
          description: "A failover can lock namespaces. Give all masters the same --secrets-key."

      - alert: MesetaClockOff
        expr: abs(meseta_clock_timestamp_seconds - timestamp(meseta_clock_timestamp_seconds)) > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from that of Prometheus by {{ $value | humanizeDuration }}"
          description: "Let both machines follow NTP."

      - alert: MesetaVersionsDiffer
        expr: count(count by (version) (meseta_build_info)) > 1
        for: 50m
        labels: {severity: info}
        annotations:
          summary: "Masters and agents have different versions"
          description: "Finish the upgrade. `meseta doctor` lists them."

      # In its last 14 days, or in the last quarter of a shorter life.
      - alert: MesetaCertificateExpiresSoon
        expr: 0 < meseta_certificate_end_timestamp_seconds - time() < clamp_max((meseta_certificate_end_timestamp_seconds - meseta_certificate_start_timestamp_seconds) / 4, 14 * 86400)
        labels: {severity: warning}
        annotations:
          summary: "The certificate ({{ $labels.files }}) of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Replace its files. The process reads them by itself."

      # Prometheus cannot connect to such a process, so the rule uses the last value that it got.
      - alert: MesetaCertificateExpired
        expr: last_over_time(meseta_certificate_end_timestamp_seconds[1d]) <= time() and on (job, instance) up
        labels: {severity: critical}
        annotations:
          summary: "The certificate ({{ $labels.files }}) of {{ $labels.instance }} has expired"
          description: "New connections fail. Replace its files."

      - alert: MesetaReloadFailed
        expr: meseta_reload_failed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use its new files ({{ $labels.files }})"
          description: "The former ones are in force, and a restart can fail. Look for reload_failed in its log."

      - alert: MesetaProcessDown
        expr: up{job=~"meseta-(master|agent)"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Check the process, and the credentials of Prometheus."

      - alert: MesetaAgentDegraded
        expr: meseta_agent_degraded == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot start tasks"
          description: "Its disk is full or broken. `meseta agents` says which."

      - alert: MesetaVolumesNotReady
        expr: meseta_agent_volumes{state!="ready"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $labels.state }} persistent volumes"
          description: "The agent's page /volumes says which."

      - alert: MesetaAgentsUnreachable
        expr: increase(meseta_master_agent_removals_total{reason="unhealthy"}[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Agents were marked unreachable"
          description: "`meseta agents` lists them."

      - alert: MesetaAgentNotRegistered
        expr: meseta_agent_registered == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not registered with a master"
          description: "The log of the agent has the reason."

      - alert: MesetaFrameworkDisconnected
        expr: meseta_framework_subscribed == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The framework {{ $labels.framework }} is disconnected"
          description: "Its tasks are killed when its failover timeout ends."

      - alert: MesetaTasksFailing
        expr: sum(rate(meseta_master_tasks_ended_total{state=~"failed|error|dropped|lost"}[10m])) / sum(rate(meseta_master_tasks_ended_total[10m])) > 0.25
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "More than a quarter of the ending tasks fail"
          description: "meseta_master_task_end_reasons_total has the reasons."

      - alert: MesetaLaunchesFailing
        expr: increase(meseta_agent_launch_errors_total[10m]) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot start containers"
          description: "Look for container_failed in the log of the agent."

      - alert: MesetaClusterFull
        expr: meseta_master_resources_used / meseta_master_resources > 0.95
        for: 30m
        labels: {severity: info}
        annotations:
          summary: "More than 95 % of {{ $labels.resource }} is in use"
          description: "Add agents if tasks wait."

      - alert: MesetaQuotaReached
        expr: meseta_quota_consumed / meseta_quota_limit > 0.95
        for: 30m
        labels: {severity: info}
        annotations:
          summary: "The role {{ $labels.role }} is at its limit of {{ $labels.resource }}"
          description: "Raise its quota if tasks wait."

      - alert: MesetaCallsQueued
        expr: rate(meseta_principal_calls_received_total[5m]) - rate(meseta_principal_calls_processed_total[5m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.principal }} calls faster than its rate limit"
          description: "Its frameworks are disconnected when the queue is full."

      - alert: MesetaRegistrySlow
        expr: rate(meseta_registry_write_seconds_sum[10m]) / rate(meseta_registry_write_seconds_count[10m]) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Writes of the registry take more than half a second"
          description: "Check ZooKeeper or etcd, or the disk of the work folder."

  # Only the leader has these series. The rules drop its `instance`, so that a failover does not make them other alerts.
  - name: meseta-services
    rules:
      - alert: MesetaServiceBelowCount
        expr: max by (namespace, service) (meseta_service_instances_wanted - meseta_service_instances_healthy) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.service }} lacks {{ $value }} healthy instances"
          description: "`meseta ps {{ $labels.service }} -n {{ $labels.namespace }}` says what they wait for, or how they have ended."

      # The loss of an agent restarts many instances once. That has left the window before the alert fires.
      - alert: MesetaServiceCrashLoop
        expr: >-
          (sum by (namespace, service) (increase(meseta_service_restarts_total[5m])) >= 2
          or max by (namespace, service) (delta(meseta_service_sidecar_restarts[5m])) >= 2)
          and on (namespace, service) meseta_service_instances_wanted
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.service }} restarts again and again"
          description: "`meseta ps {{ $labels.service }} -n {{ $labels.namespace }}` says how its instances have ended."

      - alert: MesetaUpdatePaused
        expr: max by (namespace, service) (meseta_service_update_paused) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.service }} has an update that is paused"
          description: "`meseta ps {{ $labels.service }} -n {{ $labels.namespace }}` says why. Run `meseta up` with a repaired file, or `meseta rollback`."

      - alert: MesetaJobFailed
        expr: max by (namespace, service) (meseta_service_failed and meseta_job_waiting) == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.service }} has failed in its latest run"
          description: "`meseta logs {{ $labels.service }} -n {{ $labels.namespace }}` shows what has failed."

      - alert: MesetaJobDidNotRun
        expr: >-
          max by (namespace, service) (meseta_job_missed_timestamp_seconds > meseta_job_success_timestamp_seconds)
          or max by (namespace, service) (meseta_job_waiting) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.service }} has missed a run, or cannot begin one"
          description: "`meseta ps {{ $labels.service }} -n {{ $labels.namespace }}` says why."

      - alert: MesetaVolumeFilling
        expr: max by (namespace, service) (meseta_service_volume_fill_ratio) > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.service }} has a volume that is {{ $value | humanizePercentage }} full"
          description: "Raise the `size` of its `data`, or delete files."
