/** Checks that the cluster, and not systemd, stops each resource when its node shuts down. */
import { shellLine } from '../../os/processes/shell-line.js';
import { crm } from '../../protection/fixes.js';
import { finding, type HealthFinding } from '../codes.js';
import type { Survey } from '../survey.js';

export function* checkSessions({ facts }: Survey): Iterable<HealthFinding> {
  for (const { node, sessions = [] } of facts.values()) {
    for (const { resource, scope } of sessions) {
      const text = `${resource} runs in the login session ${scope}, which a reboot kills before the cluster can stop it`;
      yield finding('login-session', text, {
        node,
        resource,
        fix: crm('cluster', 'run', stopAfterCluster(scope), node),
      });
    }
  }
}

function stopAfterCluster(scope: string): string {
  const file = shellLine([`/run/systemd/system/${scope}.d/50-pacemaker.conf`]);
  const dropIn = String.raw`"[Unit]\nBefore=pacemaker.service pacemaker_remote.service\n"`;
  return `printf ${dropIn} | install -D -m 644 /dev/stdin ${file} && systemctl daemon-reload`;
}
