# Alert rules for crm_exporter; see monitoring.md.
groups:
  - name: metronome
    rules:
      - alert: ClusterDown
        expr: metronome_up == 0
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "The cluster daemons on {{ $labels.instance }} do not answer" }
      - alert: ClusterExporterDown
        expr: up == 0 and on (job, instance) count_over_time(metronome_up[1d])
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "{{ $labels.instance }} does not answer: the host or its exporter is down" }
      - alert: ClusterNoQuorum
        expr: metronome_quorate == 0
        for: 30s
        labels: { severity: critical }
        annotations: { summary: "{{ $labels.instance }} has no quorum" }
      - alert: ClusterNodeOffline
        expr: metronome_node_state{state="online"} == 0
        for: 1m
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.node }} is offline" }
      - alert: ClusterNodeUnclean
        expr: metronome_node_state{state="unclean"} == 1
        for: 2m
        labels: { severity: critical }
        annotations: { summary: "{{ $labels.node }} is lost and has not been fenced" }
      - alert: ClusterResourceFailed
        expr: metronome_resource_failed > 0
        for: 2m
        labels: { severity: critical }
        annotations: { summary: "{{ $labels.resource }} has failed and is not recovered" }
      - alert: ClusterDatabaseUnwritable
        expr: metronome_database_writable == 0
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "{{ $labels.resource }} has no primary, or its commits wait" }
      - alert: ClusterArchiveFailing
        expr: metronome_replica_archive_failing == 1
        for: 5m
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.node }} fails to archive the WAL of {{ $labels.resource }}" }
      - alert: ClusterResourceFailCount
        expr: metronome_resource_failures > 0
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.resource }} has a fail count on {{ $labels.node }}" }
      - alert: ClusterOperationNearTimeout
        expr: metronome_operation_duration_seconds / metronome_operation_timeout_seconds > 0.75
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.operation }} of {{ $labels.resource }} took most of its timeout" }
      # If the fencer did not answer 15 minutes ago, its last answer counts, so that a reboot repeats no alert.
      - alert: ClusterNodeFenced
        expr: >-
          metronome_fencing_actions{state="success",action!="on"}
          unless metronome_fencing_actions <= metronome_fencing_actions offset 15m
          unless (metronome_fencing_actions <= last_over_time(metronome_fencing_actions[1d] offset 15m)
            unless on (job, instance) metronome_fencer_up offset 15m == 1)
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.target }} was fenced" }
      - alert: ClusterFencingFailed
        expr: >-
          metronome_fencing_actions{state="failed"}
          unless metronome_fencing_actions <= metronome_fencing_actions offset 15m
          unless (metronome_fencing_actions <= last_over_time(metronome_fencing_actions[1d] offset 15m)
            unless on (job, instance) metronome_fencer_up offset 15m == 1)
        labels: { severity: critical }
        annotations: { summary: "Fencing of {{ $labels.target }} failed" }
      - alert: ClusterRollbackFailed
        expr: metronome_rollbacks_failed > 0
        labels: { severity: critical }
        annotations: { summary: "The rollback of an unconfirmed commit failed" }
      - alert: ClusterHealthError
        expr: metronome_health_findings{severity="error"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: { summary: "The health check reports {{ $labels.code }}" }
      - alert: ClusterBlocked
        expr: metronome_blocks > 0
        for: 5m
        labels: { severity: critical }
        annotations: { summary: "A safeguard ({{ $labels.kind }}) is holding the cluster back; see crm status" }
