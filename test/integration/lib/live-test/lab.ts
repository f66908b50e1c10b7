/** A lab that stands for a real cluster. Its agent keeps a log of its own, which the product does not read. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import { startLab } from '../../../harness/lab-shell.js';

const agent = (directory: string) => `#!/bin/sh
node=\${METRONOME_NODE} state=${directory}/lab/$node/run/service-$OCF_RESOURCE_INSTANCE
log() { echo "$(date +%s%3N) $1 $OCF_RESOURCE_INSTANCE $node" >> ${directory}/actions; }
case $1 in
meta-data) echo '<resource-agent name="Service"><parameters><parameter name="password"><content type="string"/></parameter></parameters><actions><action name="start"/><action name="stop"/><action name="monitor"/></actions></resource-agent>' ;;
start)
  [ ! -e ${directory}/broken-$node ] || { echo "ocf-exit-reason:<b>bad</b> login $OCF_RESKEY_password" >&2; exit 1; }
  while [ -e ${directory}/slow ]; do touch ${directory}/starting; sleep 0.1; done
  touch "$state"; log start ;;
stop)
  [ ! -e ${directory}/slow-after-stop ] || touch ${directory}/slow
  log stop; rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7 ;;
esac
`;

const CONFIGURATION = `property fencing-enabled=true
primitive power stonith:fence_lab
primitive web ocf:test:Service params password=hunter22 op monitor interval=1s timeout=120s op start timeout=300s op stop timeout=120s
location home web 100: node2
location next web 50: node3
location never web -inf: node1
`;

/** With the file `slow-after-stop`, an outage lasts until this probe has seen it, so none fits between two runs. */
export const PROBE = `--probe "ls $T/lab/*/run/service-web || { rm -f $T/slow; false; }"`;

export async function liveLab(t: Test) {
  const { directory, sh, lab } = await startLab(t, 3);
  const path = (name: string) => join(directory, name);
  const write = (name: string, text = '') => writeFileSync(path(name), text, { mode: 0o755 });
  const read = (name: string) => (existsSync(path(name)) ? readFileSync(path(name), 'utf8') : '');
  mkdirSync(path('lab/ocf/resource.d/test'));
  write('lab/ocf/resource.d/test/Service', agent(directory));
  write('cluster.crm', CONFIGURATION);
  const loaded = await sh('crm -w configure load update cluster.crm');
  if (loaded.status !== 0) throw new Error(loaded.output);
  write('actions');
  return {
    sh,
    lab,
    path,
    write,
    read,
    configuration: async () => (await sh('cibadmin --query --scope configuration')).output,
    actions: () =>
      read('actions')
        .replace(/^\d+ | web/gm, '')
        .trim()
        .replaceAll('\n', ', '),
  };
}
